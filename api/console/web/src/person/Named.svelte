<!-- A link to an entry of which only the id is known, under its name and case. -->
<script lang="ts">
  import { answer, api, join, t, to } from '../office/kit'
  import { nameEntry } from './told'

  let { id }: { id: string } = $props()
  const entry = $derived(answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: id }, query: { consistency: 'local' } } })))
</script>

<a class="button" href={to('entries', id)}>
  {#await entry}{t('entry.open')}{:then e}<bdi>{join(nameEntry(e), e.case_reference)}</bdi>{:catch}{t('entry.open')}{/await}
</a>

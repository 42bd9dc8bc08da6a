<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../lib/words.svelte'

  // Without this mark, the parents or the place of birth are the traveller's word.
  let { field, marked = $bindable() }: { field: Schemas['StatedField']; marked: Schemas['StatedField'][] } = $props()

  function setMark(isRead: boolean) {
    marked = isRead ? [...marked, field] : marked.filter((other) => other !== field)
  }
</script>

<label class="check"><input type="checkbox" bind:checked={() => marked.includes(field), setMark} /> {t(`person.read.${field}`)}</label>

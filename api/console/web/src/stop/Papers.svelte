<!-- What would settle the doubt, and the ways to complete or correct what is known of the traveller. -->
<script lang="ts">
  import { Camera as Lens, Pencil } from 'lucide'
  import Camera from '../camera/Camera.svelte'
  import type { Photo } from '../camera/photo'
  import { encodePhoto } from '../referral/attachment'
  import { Icon, Problem, type Schemas, session } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import type { AttachmentView } from './attachment.svelte'
  import { listChecks, listRows } from './comparison'
  import Correction from './Correction.svelte'
  import { isUndecided } from './offers'
  import Original from './Original.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record, view }: { one: Opened; record: Schemas['Adjudication']; view: AttachmentView } = $props()
  const hasFaces = $derived(session.may('photos.read') && Boolean(record.view?.photos?.length))
  const hasProbe = $derived(Boolean(one.photo) || view.photos.some((photo) => !photo.ofDocument))
  const canCorrect = $derived(view.found?.state === 'present' || view.found?.state === 'absent')
  const canPhotograph = $derived(canCorrect || (hasFaces && record.status === 'possible'))
  const mayAsk = $derived(isUndecided(record) && one.entry && (!record.discreet || record.minor) && one.entry.action !== 'discreet_check')
  let hasCamera = $state(false)

  async function addPhoto(photo: Photo) {
    const shown = one // This tab may be closed when the answer comes.
    const photos = [{ image: await encodePhoto(photo, null) }]
    if (await shown.correction.save(shown.id, { photos })) shown.show(null)
  }
  function take(photo: Promise<Photo>) {
    return one.take(photo).then(() => void (hasCamera = false))
  }
</script>

<div class="papers">
  {#if mayAsk}
    <div>
      <strong>{t('card.settle')}</strong>
      <ul>{#each listChecks(listRows(view.found, one.entry), hasFaces, hasProbe) as check (check)}<li>{check}</li>{/each}</ul>
    </div>
  {/if}
  {#if canCorrect && one.correction.typed}
    <Correction {one} />
  {:else if canPhotograph}
    <Actions>
      {#if one.photo}
        {const photo = $derived(one.photo)}
        {#if canCorrect}
          <button type="button" aria-disabled={one.correction.busy} onclick={() => addPhoto(photo)}>{t('correct.photo')}</button>
        {/if}
        <button type="button" class="quiet" onclick={() => one.show(null)}>{t('photo.again')}</button>
      {:else}
        <button type="button" aria-expanded={hasCamera} onclick={() => (hasCamera = !hasCamera)}>
          <Icon of={Lens} />{t('record.compare')}
        </button>
      {/if}
      {#if canCorrect}
        <button type="button" onclick={() => one.correction.open(view.found?.traveller)}><Icon of={Pencil} />{t('correct.open')}</button>
      {/if}
    </Actions>
    {#if hasCamera && !one.photo}
      <div><p class="hint">{t('record.compare.hint')}</p><Camera taken={take} /></div>
    {/if}
    {#if one.act !== 'wrong'}<Problem of={one.correction.problem} />{/if}
  {:else if !mayAsk}
    <p class="hint">{t('record.papers.none')}</p>
  {/if}
  {#if view.found}<Original attachment={view.found} />{/if}
</div>

<style>
  .papers { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); font-size: .92rem; }
</style>

<!-- The photo files of a list. The node decides which line each belongs to. -->
<script lang="ts">
  import { photoTypes } from '../camera/photo'
  import { Card, Note, t } from '../office/kit'
  import { listLines } from './findings'
  import type { Upload } from './upload.svelte'

  let { upload }: { upload: Upload } = $props()
  const missing = $derived(upload.missingPhotos.map(({ line }) => line))

  function addFiles(event: Event & { currentTarget: HTMLInputElement }) {
    const files = [...(event.currentTarget.files ?? [])]
    event.currentTarget.value = ''
    if (files.length) void upload.addPhotos(files)
  }
</script>

<Card title={t('group.photo')}>
  <p class="hint">{t('import.photos.help')}</p>
  {#if missing.length}<Note role="alert">{t('import.photos.absent', { lines: listLines(missing) })}</Note>{/if}
  <div class="does">
    <label class="button">
      <input type="file" class="unseen" accept="{photoTypes},.zip" multiple onchange={addFiles} />{t('import.photos')}
    </label>
    <label class="button"><input type="file" class="unseen" webkitdirectory onchange={addFiles} />{t('import.photos.folder')}</label>
    <span role="status">{upload.photos.size ? t('import.photos.chosen', { n: upload.photos.size }) : ''}</span>
  </div>
</Card>

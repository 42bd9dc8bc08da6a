<script lang="ts" module>
  import { Upload } from './upload.svelte'

  // An import goes on while another screen is open, and ends with the session.
  let uploads = $state.raw<Record<string, Upload>>({})
  export function wipeUploads() {
    for (const upload of Object.values(uploads)) upload.cancel()
    uploads = {}
  }
</script>

<script lang="ts">
  import { t } from '../office/words'
  import './imports.css'
  import type { Kind } from './kinds'
  import Progress from './Progress.svelte'
  import Questions from './Questions.svelte'
  import Undo from './Undo.svelte'

  let { kind }: { kind: Kind } = $props()
  const upload = $derived(uploads[kind.name])

  function chooseFile(event: Event & { currentTarget: HTMLInputElement }) {
    const file = event.currentTarget.files?.[0]
    event.currentTarget.value = ''
    if (!file) return
    upload?.cancel()
    const chosen = new Upload(kind, file)
    uploads = { ...uploads, [kind.name]: chosen }
    void chosen.read()
  }

  function forgetFile() {
    upload?.cancel()
    uploads = Object.fromEntries(Object.entries(uploads).filter(([name]) => name !== kind.name))
  }
</script>

{#if upload?.run}
  <Progress {upload} run={upload.run} {forgetFile} />
{:else}
  <section class="panel">
    <p>{t(`import.help.${kind.name}`)}</p>
    <div class="does">
      <label class="button" class:main={!upload}>
        <input type="file" class="unseen" onchange={chooseFile} />{t(upload ? 'import.other' : 'import.choose')}
      </label>
      {#if upload}<strong class="file-name"><bdi>{upload.file.name}</bdi></strong>{/if}
    </div>
  </section>
  {#if upload}{#key upload}<Questions {upload} />{/key}{/if}
{/if}
<Undo {kind} phase={upload?.run?.phase} />

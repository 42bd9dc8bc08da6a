<script lang="ts">
  import { onMount } from 'svelte'
  import { t } from '../words'

  type Props = { title: string; help: string; secret: string; close: () => void }
  let { title, help, secret, close }: Props = $props()
  let dialog: HTMLDialogElement
  let copied = $state(false)
  onMount(() => void (dialog.isConnected && dialog.showModal()))

  async function copy() {
    await navigator.clipboard.writeText(secret)
    copied = true
  }
</script>

<dialog bind:this={dialog} onclose={close} aria-labelledby="secret-title" class="office">
  <h2 id="secret-title">{title}</h2>
  <p>{help}</p>
  <p class="secret">{secret}</p>
  <div class="does">
    <button type="button" class="main" onclick={() => dialog.close()}>{t('secret.noted')}</button>
    <button type="button" onclick={copy}>{t(copied ? 'secret.copied' : 'secret.copy')}</button>
  </div>
</dialog>

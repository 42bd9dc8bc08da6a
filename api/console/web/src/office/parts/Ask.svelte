<script lang="ts">
  import { onMount, type Snippet } from 'svelte'
  import type { Sending } from '../send.svelte'
  import { t } from '../words'
  import Form from './Form.svelte'
  import Input from './Input.svelte'

  type Props = {
    title: string
    go: string
    sending: Sending
    /** Does it; true closes the question. */
    submit: (reason: string) => Promise<boolean>
    close: () => void
    /** The words of the reason that is asked for, if one is. */
    reason?: string
    hint?: string
    /** Escape and a tablet's Back key ask first. */
    unsaved?: boolean
    children?: Snippet
  }
  let { title, go, sending, submit, close, reason, hint, unsaved = false, children }: Props = $props()
  let dialog: HTMLDialogElement
  let why = $state('')

  onMount(() => {
    sending.problem = null
    if (dialog.isConnected) dialog.showModal() // Behind the lock, it is shown when the screen is unlocked.
  })
  async function done() {
    if (await submit(why.trim())) dialog?.close()
  }
  function confirmLoss(e: Event) {
    if (unsaved && e.cancelable && !confirm(t('unsaved.drop'))) e.preventDefault()
  }
</script>

<dialog bind:this={dialog} onclose={close} oncancel={confirmLoss} aria-labelledby="ask-title" class="office">
  <h2 id="ask-title">{title}</h2>
  <Form {sending} {go} submit={done} cancel={() => dialog.close()}>
    {@render children?.()}
    {#if reason}<Input label={reason} at="/reason" bind:value={why} maxlength={500} {hint} />{/if}
  </Form>
</dialog>

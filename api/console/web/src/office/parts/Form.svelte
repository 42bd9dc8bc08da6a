<script lang="ts">
  import type { Snippet } from 'svelte'
  import Note from '../../ui/Note.svelte'
  import { share } from '../faults'
  import type { Sending } from '../send.svelte'
  import { t } from '../words'
  import Fault from './Fault.svelte'

  type Props = {
    sending: Sending
    /** The words of the one thing to do. */
    go: string
    submit: () => void
    cancel?: (() => void) | undefined
    label?: string
    /** Keeps the buttons in view of a long form. */
    stick?: boolean
    children: Snippet
    /** Further buttons beside the main one. */
    buttons?: Snippet
  }
  let { sending, go, submit, cancel, label, stick = false, children, buttons }: Props = $props()
  const id = $props.id()
  share({ id, problem: () => sending.problem })

  function sent(e: SubmitEvent) {
    e.preventDefault()
    // A date that can't be read has no value, and must not pass for one that was left empty.
    const unreadable = (e.target as HTMLFormElement).querySelector<HTMLElement>('[data-unreadable]')
    if (unreadable) unreadable.focus()
    else submit()
  }
</script>

<form novalidate onsubmit={sent} aria-label={label}>
  {@render children()}
  <Fault of={sending.problem} />
  {#if sending.state === 'waiting'}<Note role="alert">{t('send.waiting')}</Note>{/if}
  <div class={['does', { stick }]}>
    <button class="main" aria-disabled={sending.busy}>{sending.busy ? t('verdict.sending') : go}</button>
    {@render buttons?.()}
    {#if sending.state === 'waiting'}<button type="button" onclick={() => sending.cancel()}>{t('send.cancel')}</button>
    {:else if cancel}<button type="button" onclick={cancel}>{t('cancel')}</button>{/if}
  </div>
</form>

<!-- The form of the one act that is under way. It takes the place of the page's buttons until it is saved or given up. -->
<script lang="ts">
  import { type Snippet, tick } from 'svelte'
  import Actions from '../ui/Actions.svelte'
  import Problem from '../ui/Problem.svelte'
  import { t } from './words'

  type Props = {
    title: string
    /** The words of the main button. Without them the children have the buttons. */
    label?: string
    isBusy?: boolean
    problem?: unknown
    /** Enter in a field saves nothing, because a document reader ends with that key. */
    ignoresEnter?: boolean
    save?: () => unknown
    cancel: () => void
    children: Snippet
  }
  let { title, label, isBusy = false, problem, ignoresEnter = false, save, cancel, children }: Props = $props()
  const id = $props.id()

  function submit(e: SubmitEvent) {
    e.preventDefault()
    if (!ignoresEnter) save?.()
  }

  /** Takes the focus, and leaves it with the traveller's name if nothing else has it in the end. */
  function begin(form: HTMLElement) {
    form.scrollIntoView({ block: 'nearest' })
    const first = form.querySelector<HTMLElement>('input, textarea') ?? form
    first.focus({ preventScroll: true })
    return () => void tick().then(() => {
      if (document.activeElement === document.body) document.getElementById('record-title')?.focus({ preventScroll: true })
    })
  }
</script>

<form class="card" tabindex="-1" aria-labelledby={id} autocomplete="off" onsubmit={submit} {@attach begin}>
  <strong {id}>{title}</strong>
  {@render children()}
  <Problem of={problem} />
  <Actions>
    {#if label}
      <button type={ignoresEnter ? 'button' : 'submit'} class="main" aria-disabled={isBusy} onclick={ignoresEnter ? save : undefined}>
        {isBusy ? t('verdict.sending') : label}
      </button>
    {/if}
    <button type="button" class="quiet" onclick={cancel}>{t('cancel')}</button>
  </Actions>
</form>

<style>
  form { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); border-color: var(--main); }
  form { scroll-margin-bottom: -5.5rem; }
  form > :global(:is(p, fieldset, details, .note, .field)) { margin: 0; }
  form :global(label) { font-weight: 400; line-height: 1.2; }
  strong { font-size: var(--text-heading); line-height: 1.2; }
</style>

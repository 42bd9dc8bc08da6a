<script lang="ts">
  import { Check } from 'lucide'
  import { tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, t } from '../lib/words.svelte'
  import { wordInstruction, wordOutlook } from '../referral/instruction'
  import { isDue } from '../referral/referral'
  import { referrals } from '../referral/referrals.svelte'
  import { findOverride } from '../referral/standing'
  import Ticks from '../ui/Ticks.svelte'
  import { toComparison } from '../shell/route.svelte'
  import Icon from '../ui/Icon.svelte'
  import Problem from '../ui/Problem.svelte'
  import { nameVerdict, type VerdictForm, verdictIcons, verdicts } from './verdict.svelte'

  // allowed: the verdicts that the node takes, where they are not the usual ones.
  // onDocument: the verdict is on a reported document.
  // compare: shows the entry as it is now, on the screen that is itself the comparison.
  // concealed: the screen shows nothing of the entry, so no verdict is offered on it.
  type Props = {
    form: VerdictForm
    allowed?: Schemas['Verdict'][]
    onDocument?: boolean
    concealed?: boolean
    compare?: () => void
  }
  let { form, allowed, onDocument = false, concealed = false, compare }: Props = $props()
  const id = $props.id()
  const offered = $derived.by(() => {
    if (form.refersOnly && !form.answer) return verdicts.slice(0, 1)
    return allowed ?? (form.answer ? verdicts.slice(1) : verdicts)
  })
  const answer = $derived(form.answer)
  const settled = $derived(answer && !['confirm', 'compare_again'].includes(answer.instruction?.order ?? ''))
  // The buttons come back by themselves when the second line has confirmed and needs a second person.
  const hasDisputed = $derived(form.taken && answer?.instruction?.has_dissent)
  const offering = $derived(!concealed && (answer ? !settled && !form.isOutdated && !hasDisputed : !(form.taken || form.joined)))
  const question = $derived(form.verdict === 'confirmed' && form.question)
  const saveLabel = $derived(question && !form.note.trim() ? 'verdict.unexplained' : 'verdict.give')
  let section: HTMLElement
  let result = $state<HTMLElement>()
  let why = $state<HTMLFieldSetElement>()

  async function choose(verdict: (typeof verdicts)[number]) {
    if (form.sending) return
    form.choose(verdict)
    if (verdict === 'possible') return give()
    await tick()
    why?.form?.scrollIntoView({ block: 'nearest' })
    why?.querySelector('input')?.focus({ preventScroll: true })
  }
  async function give(e?: SubmitEvent) {
    e?.preventDefault()
    await form.give()
    await tick()
    // An order heads the screen with its notice, and must stay in view.
    if (form.taken) result?.focus({ preventScroll: Boolean(answer || referrals.displayed) })
  }

  let read = 0
  /** Alt and a number choose a verdict on the candidate where the focus is, else on the first that has none. */
  function keys(e: KeyboardEvent) {
    // A reader that reads the next document ends with Enter, which is no verdict.
    if (/^[A-Z0-9<]$/.test(e.key) && !e.altKey) read = e.timeStamp
    const isInForm = section.contains(e.target as Node) && !(e.target instanceof HTMLTextAreaElement)
    if (e.key === 'Enter' && e.timeStamp - read < 300 && isInForm) e.preventDefault()
    const verdict = verdicts[Number(/^Digit([1-4])$/.exec(e.code)?.[1]) - 1]
    if (!e.altKey || e.ctrlKey || e.metaKey || !verdict || !offered.includes(verdict) || !offering) return
    const here = document.activeElement?.closest('.card, .finding')?.querySelector('.offer')
    if (!section.contains(here ?? document.querySelector('.offer'))) return
    e.preventDefault()
    void choose(verdict)
  }
</script>

<svelte:window onkeydown={keys} />

<div class="verdict" role="group" aria-label={t('verdict.title')} bind:this={section}>
  {#if answer && settled}
    <div class="taken" tabindex="-1" bind:this={result}>
      {#if findOverride(answer) || answer.measure}
        <p class="action">{wordInstruction(answer).heading}</p>
      {:else}
        <p class="fine">{t('decision.taken', { verdict: nameVerdict(answer.status, onDocument) })}</p>
        {#if answer.instruction}<p class="action">{advice(answer.instruction.advice)}</p>{/if}
      {/if}
    </div>
  {:else if answer && (form.isOutdated || concealed)}
    <div class="offer"><a class="button" href={toComparison(answer.id)} onclick={compare}>{t('notice.current')}</a></div>
  {:else if form.taken && !offering}
    {const taken = $derived(form.taken)}
    <div class="taken" tabindex="-1" bind:this={result}>
      <p class="fine">
        <Icon of={Check} /> {t('verdict.taken', { verdict: nameVerdict(form.said || 'possible', onDocument) })}
      </p>
      {#if taken.stop?.at_post}<p class="action">№ {taken.stop.ticket}</p>{/if}
      {#if taken.kept && !session.me?.stamp.connected}<p class="mark">{t('verdict.kept')}</p>{/if}
      {#if taken.id !== referrals.displayed}<p class="action">{advice((form.record ?? taken).instruction?.advice ?? taken.advice)}</p>{/if}
      {#if taken.attach_token}
        <p class="hint" role="status">
          {#if form.attachment}{t(`attachment.${form.attachment}`)}{/if}
          {wordOutlook()}
        </p>
        {#if form.attachment === 'failed'}
          <button type="button" onclick={() => form.ontaken?.(taken)}>{t('attachment.again')}</button>
        {/if}
      {/if}
    </div>
    {#if taken.status === 'possible' && !form.joined && !concealed && !form.refersOnly}
      <button type="button" class="quiet" onclick={() => (form.taken = null)}>{t('verdict.again')}</button>
    {/if}
  {:else if form.joined && !offering}
    <div class="taken" tabindex="-1">
      <p class="fine"><Icon of={Check} /> {t('again.joined')}</p>
      <p class="hint">{wordOutlook()}</p>
    </div>
    <!-- Once a lead has gone to that stop, only the second line can part the two travellers. -->
    {#if !form.siblings.some((other) => other.said === 'possible')}
      <button type="button" class="quiet" onclick={() => form.siblings.forEach((one) => one.joined && one.join(null))}>
        {t('again.undo')}
      </button>
    {/if}
  {:else}
    <div class="offer">
      {#each concealed ? [] : offered.filter((v) => v !== 'possible' || !isDue(form)) as v (v)}
        <button type="button" aria-pressed={form.verdict === v} aria-disabled={form.sending}
          aria-keyshortcuts="Alt+{verdicts.indexOf(v) + 1}" onclick={() => choose(v)}>
          <Icon of={verdictIcons[v]} />
          <span>
            {v !== 'possible' ? nameVerdict(v, onDocument) : t('nav.second')}
            <kbd aria-hidden="true">Alt+{verdicts.indexOf(v) + 1}</kbd>
          </span>
        </button>
      {/each}
    </div>
    {#if form.verdict && form.verdict !== 'possible'}
      <form onsubmit={give}>
        <fieldset class="grounds" bind:this={why} aria-describedby={form.lacking ? `${id}-lacking` : undefined}>
          <legend>{t('verdict.grounds')}</legend>
          <Ticks all={form.offeredGrounds} name={(ground) => t(`ground.${ground}`)} bind:ticked={form.grounds} />
        </fieldset>
        {#if form.verdict === 'not_same_person' && form.open.length}
          <label class="check"><input type="checkbox" bind:checked={form.them} /> {t('verdict.others', { n: form.open.length })}</label>
        {/if}
        {#if form.lacking && !form.grounds.length}<p class="wrong" id="{id}-lacking" role="alert">{t('verdict.lacking')}</p>{/if}
        {#if question}
          <label for="{id}-why">{advice(question)}</label>
          <textarea id="{id}-why" rows="2" maxlength="300" bind:value={form.note} aria-describedby="{id}-more"></textarea>
          <p class="hint" id="{id}-more">{t('verdict.note.hint')}</p>
        {/if}
        <button class="main" aria-disabled={form.sending}>{t(form.sending ? 'verdict.sending' : saveLabel)}</button>
      </form>
    {/if}
    {#if form.sending && !session.reachable}<p class="problem" role="alert"><Icon /> {t('verdict.waiting')}</p>{/if}
    <Problem of={form.problem} />
  {/if}
</div>

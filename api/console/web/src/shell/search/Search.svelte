<!-- One box for a name, a ticket, a case, a post or a number. A single answer opens at once, and several are listed. -->
<script lang="ts">
  import { Search } from 'lucide'
  import { Icon, Problem, session } from '../kit'
  import { find, type Found, readTicket } from './find'
  import { t } from './words'

  let words = $state('')
  let found = $state.raw<Found[]>()
  let problem = $state.raw<unknown>()
  /** On a narrow screen the box is behind its icon. */
  let isUnfolded = $state(false)
  let form: HTMLFormElement
  let input: HTMLInputElement

  function close() {
    found = problem = undefined
  }
  async function open(one: Found) {
    await one.prepare?.()
    close()
    words = ''
    isUnfolded = false
    if (form.contains(document.activeElement)) (document.activeElement as HTMLElement).blur()
    location.hash = one.address
  }
  async function submit(e: SubmitEvent) {
    e.preventDefault()
    const asked = words.trim()
    if (!asked) return
    close()
    const { all, problem: failure } = await find(asked)
    if (words.trim() !== asked) return
    problem = failure
    // A ticket that nobody has is said so, before the list is searched for its digits.
    const isMissedTicket = readTicket(asked) && all[0]?.prepare
    if (all.length === 1 && !isMissedTicket && !failure) await open(all[0]!).catch((e) => (problem = e))
    else found = all
  }
  function closeOutside(e: Event) {
    if (form.contains(e.target as Node)) return
    close()
    isUnfolded = false
  }
  function closeAfterTab(e: KeyboardEvent) {
    if (e.key === 'Tab') closeOutside(e)
  }
  function closeByKey(e: KeyboardEvent) {
    if (e.key === 'Escape') close()
  }
  $effect(() => {
    if (isUnfolded) input.focus()
  })
</script>

<svelte:window onpointerdown={closeOutside} onkeyup={closeAfterTab} onkeydown={closeByKey} />

<form role="search" class={{ unfolded: isUnfolded }} aria-label={t('find.label')} onsubmit={submit} bind:this={form}>
  <button type="button" class="quiet opener" aria-label={t('find.label')} onclick={() => (isUnfolded = true)}><Icon of={Search} /></button>
  <label>
    <Icon of={Search} />
    <input type="search" aria-label={t('find.label')} placeholder={t('find.label')} autocomplete="off" maxlength="200" bind:value={words}
      bind:this={input} oninput={close} />
  </label>
  <div class={{ popup: found || problem }} aria-live="polite">
    <Problem of={problem} />
    {#if !problem && found?.every((one) => one.prepare)}
      {#if readTicket(words.trim())}<p>{t(session.may('verdicts.read') ? 'find.no_ticket' : 'find.no_own_ticket')}</p>
      {:else if !found.length}<p>{t('find.none')}</p>{/if}
    {/if}
    {#each found ?? [] as one, i (i)}<button type="button" class="quiet" onclick={() => open(one)}><bdi>{one.label}</bdi></button>{/each}
  </div>
</form>

<style>
  form { position: relative; flex: 0 1 24rem; white-space: normal; }
  label { position: relative; display: block; color: var(--soft); font-weight: 400; }
  label :global(svg) { position: absolute; inset: 0 auto 0 .7rem; margin: auto; }
  input { min-height: 44px; padding-block: 0; padding-inline-start: 2.3rem; border: solid transparent; border-width: 4px 0; }
  input { background: var(--back) padding-box; border-radius: 12px; }
  .opener { display: none; width: 44px; min-height: 44px; }
  .popup { inset: 100% 0 auto; display: grid; padding: var(--gap); }
  .popup button { justify-content: start; text-align: start; }
  @media (pointer: fine) and (min-width: 75rem) {
    input { min-height: 34px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--card); }
  }
  @media (max-width: 36.99rem) {
    form { flex: none; order: 1; margin-inline: -.5rem; }
    form:not(.unfolded) label { display: none; }
    form:not(.unfolded) .opener { display: flex; }
    form.unfolded { position: absolute; inset: 0 var(--gap) auto; z-index: 1; margin: 0; }
  }
</style>

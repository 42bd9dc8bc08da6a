<script lang="ts">
  import { t } from '../passkey/words'
  import { Icon, Problem, Refused, session } from '../shell/kit'
  import Password from '../ui/Password.svelte'

  // isChosen: the person has asked for the change, and no one-time password demands it.
  let { isChosen = false }: { isChosen?: boolean } = $props()
  let isChanged = $state(false)
  // Just typed at the sign-in: not asked for again.
  const known = session.once
  let old = $state(known)
  let next = $state('')
  let again = $state('')
  let busy = $state(false)
  let failure = $state.raw<unknown>(null)
  let cut = $state(false)
  let wrong = $state({ old: '', next: '', again: '' })

  /** Puts the node's rule beside the field that breaks it. */
  function place(e: unknown) {
    const field = e instanceof Refused ? e.problem.errors?.[0] : undefined
    if (e instanceof Refused && e.problem.code === 'no_leader') return (cut = true)
    if (field?.pointer === '/old') wrong.old = t('change.wrong')
    else if (field?.code === 'too_short' || field?.pointer === '/new' && field.code === 'out_of_range') wrong.next = t('change.short')
    else if (field?.code === 'unchanged') wrong.next = t('change.unchanged')
    else if (field?.pointer === '/new') wrong.next = t('change.weak')
    else failure = e
  }

  async function go(e: SubmitEvent) {
    e.preventDefault()
    wrong = { old: '', next: [...next].length < 12 ? t('change.short') : '', again: next !== again ? t('change.differs') : '' }
    if (wrong.next || wrong.again) return
    busy = true
    cut = isChanged = false
    failure = null
    try {
      await session.change(old, next)
      old = next = again = ''
      isChanged = session.phase === 'in' || session.renewed
    } catch (e) {
      place(e)
    }
    busy = false
  }
</script>

<main id="content" class="narrow">
  <h1>{t('change.title')}</h1>
  <p>{t(isChosen ? 'change.cost' : 'change.why')}</p>
  {#if isChosen && isChanged}<p class="fine" role="status">{t('change.done')}</p>{/if}
  <form onsubmit={go} novalidate>
    <input type="text" class="unseen" value={session.me?.name} autocomplete="username" tabindex="-1" readonly aria-hidden="true" />
    {#if !known || wrong.old}
      <Password id="old" label={t(isChosen ? 'change.present' : 'change.old')} bind:value={old}
        complete="current-password" wrong={wrong.old} focus />
    {/if}
    <Password id="new" label={t('change.new')} bind:value={next} complete="new-password" hint={t('change.hint')} wrong={wrong.next} focus={!!known} />
    <Password id="again" label={t('change.again')} bind:value={again} complete="new-password" wrong={wrong.again} />
    <Problem of={failure} />
    {#if cut}<p class="problem" role="alert"><Icon /> {t('change.cut')}</p>{/if}
    <button class="main" disabled={busy}>{t('change.go')}</button>
  </form>
  {#if !isChosen}<button class="quiet" onclick={() => session.leave()}>{t('lock.other')}</button>{/if}
</main>

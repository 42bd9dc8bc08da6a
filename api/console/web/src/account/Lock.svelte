<script lang="ts">
  import { t } from '../lib/words.svelte'
  import { describeWaiting } from '../shell/waiting'
  import Password from '../ui/Password.svelte'
  import Problem from '../ui/Problem.svelte'
  import { idleMinutes, session } from './session.svelte'

  let password = $state('')
  let busy = $state(false)
  let failure = $state.raw<unknown>(null)

  async function go(e: SubmitEvent) {
    e.preventDefault()
    busy = true
    failure = null
    try {
      await session.unlock({ password })
    } catch (e) {
      failure = e
      password = ''
    }
    busy = false
  }
</script>

<main class="narrow">
  <h1>{t('lock.title')}</h1>
  <p>{session.reason === 'idle' ? t('lock.why', { minutes: idleMinutes }) : t(`lock.${session.reason}`)}</p>
  {#if session.waiting}<p class="mark" role="status">{describeWaiting()}</p>{/if}
  <form onsubmit={go}>
    <p class="who">{session.me?.name}</p>
    {#if !session.me?.provider}
      <Password id="password" label={t('signin.password')} bind:value={password} complete="current-password" focus />
      <Problem of={failure} />
      <button class="main" disabled={busy}>{t('lock.go')}</button>
    {/if}
  </form>
  {#await import('../passkey/Use.svelte') then other}
    <other.default provider={session.me?.provider} use={(passkey) => session.unlock({ passkey })} />
  {:catch}<!-- the link is down -->{/await}
  {#if session.reason !== 'leaving'}<button class="quiet" onclick={() => session.leave()}>{t('lock.other')}</button>
  {:else}<button class="quiet" onclick={() => (session.next = true)}>{t('lock.next')}</button>{/if}
</main>

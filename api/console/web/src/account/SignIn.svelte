<script lang="ts">
  import { Check } from 'lucide'
  import { traveller } from '../desk/traveller.svelte'
  import { Unreachable } from '../lib/api'
  import { t } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import Languages from '../ui/Languages.svelte'
  import Password from '../ui/Password.svelte'
  import Problem from '../ui/Problem.svelte'
  import { session } from './session.svelte'

  // Whoever was signed in when the session ended most likely goes on.
  let login = $state(session.next ? '' : (session.me?.name ?? ''))
  let password = $state('')
  let busy = $state(false)
  let failure = $state.raw<unknown>(null)

  async function go(e: SubmitEvent) {
    e.preventDefault()
    busy = true
    failure = null
    try {
      await session.enter(login.trim().toLowerCase(), password)
    } catch (e) {
      failure = e
      password = ''
      if (e instanceof Unreachable) void session.look()
    }
    busy = false
  }
</script>

<main class="narrow">
  <p class="brand"><img src="/icon.svg" alt="" width="44" height="44" /> {t('app.title')}</p>
  <h1>{t('signin.title')}</h1>
  {#if session.me && !traveller.empty}<p>{t('signin.kept')}</p>{/if}
  {#if session.me && session.unsent}
    <p class="problem">
      <Icon /> {t('signin.unsent', { n: session.unsent, name: session.me.name })} {t('leave.unsent')}
    </p>
  {/if}
  {#if session.renewed}<p class="fine" role="status"><Icon of={Check} /> {t('signin.changed')}</p>{/if}
  <form onsubmit={go}>
    <div class="field">
      <label for="login">{t('signin.login')}</label>
      <!-- svelte-ignore a11y_autofocus -->
      <input id="login" bind:value={login} autocomplete="username" required autocapitalize="off" spellcheck="false" autofocus={!login} />
    </div>
    <Password id="password" label={t('signin.password')} bind:value={password} complete="current-password" focus={!!login} />
    <Problem of={failure} />
    <button class="main" disabled={busy}>{t('signin.go')}</button>
  </form>
  {#await import('../passkey/Use.svelte') then other}<other.default provider use={(p) => session.enterBy(p)} />{:catch}<!-- the link is down -->{/await}
  <Languages />
  <p class="foot">{t('app.footer')}</p>
</main>

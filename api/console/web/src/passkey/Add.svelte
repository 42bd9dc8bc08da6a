<script lang="ts">
  import Password from '../ui/Password.svelte'
  import Problem from '../ui/Problem.svelte'
  import { make } from './passkey'
  import { t } from './words'

  let { done }: { done: () => void } = $props()
  let name = $state('')
  let password = $state('')
  let busy = $state(false)
  let failure = $state.raw<unknown>(null)

  async function go(e: SubmitEvent) {
    e.preventDefault()
    busy = true
    failure = null
    try {
      await make(password, name.trim())
      name = password = ''
      done()
    } catch (e) {
      failure = e
    }
    busy = false
  }
</script>

<form onsubmit={go}>
  <div class="field">
    <label for="passkey-name">{t('passkey.name')}</label>
    <input id="passkey-name" bind:value={name} required maxlength="60" pattern=".*\S.*" aria-describedby="passkey-name-more" autocomplete="off" />
    <p class="hint" id="passkey-name-more">{t('passkey.name.hint')}</p>
  </div>
  <Password id="passkey-password" label={t('passkey.password')} bind:value={password} complete="current-password" />
  <Problem of={failure} />
  <button class="main" disabled={busy}>{t('passkey.add')}</button>
</form>

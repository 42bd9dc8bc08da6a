<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, Problem, type Schemas } from '../shell/kit'
  import List from './List.svelte'
  import './passkey.css'
  import { t } from './words'

  /** The account whose device may be lost. */
  let { user }: { user: Schemas['User'] } = $props()
  let items = $state.raw<Schemas['Passkey'][]>([])
  let failure = $state.raw<unknown>(null)

  onMount(() => look())
  async function look() {
    try {
      items = (await answer(api.GET('/v1/users/{user}/passkeys', { params: { path: { user: user.id } } }))).items
      failure = null
    } catch (e) {
      failure = e
    }
  }
  async function remove(k: Schemas['Passkey']) {
    try {
      await answer(api.DELETE('/v1/users/{user}/passkeys/{passkey}', { params: { path: { user: user.id, passkey: k.id } } }))
    } catch (e) {
      failure = e
      return
    }
    await look()
  }
</script>

{#if items.length || failure}
  <section aria-label={t('passkey.of', { login: user.login })}>
    <h3>{t('passkey.of', { login: user.login })}</h3>
    <p class="hint">{t('passkey.lost')}</p>
    <List {items} {remove} />
    <Problem of={failure} />
  </section>
{/if}

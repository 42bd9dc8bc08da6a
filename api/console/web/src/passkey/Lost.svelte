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
  /** Reads the passkeys, once a change is done. */
  async function look(change?: Promise<unknown>) {
    try {
      await change
      items = (await answer(api.GET('/v1/users/{user}/passkeys', { params: { path: { user: user.id } } }))).items
      failure = null
    } catch (e) {
      failure = e
    }
  }
  const remove = (k: Schemas['Passkey']) =>
    look(answer(api.DELETE('/v1/users/{user}/passkeys/{passkey}', { params: { path: { user: user.id, passkey: k.id } } })))
</script>

{#if items.length || failure}
  <section aria-label={t('passkey.of', { login: user.login })}>
    <h3>{t('passkey.of', { login: user.login })}</h3>
    <p class="hint">{t('passkey.lost')}</p>
    <List {items} {remove} />
    <Problem of={failure} />
  </section>
{/if}

<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import { Icon, Problem, type Schemas } from '../shell/kit'
  import { prove, ways } from './passkey'
  import { t } from './words'

  /** What is done with the answer of the person's passkey; provider: offers the identity provider too. */
  let { use, provider = false }: { use: (proof: Schemas['PasskeyProof']) => Promise<void>; provider?: boolean } = $props()
  let busy = $state(false)
  let failure = $state.raw<unknown>(null)
  const told = new URLSearchParams(location.search).get('provider')
  const why = {
    provider_down: 'provider.down', provider_unmapped: 'provider.unmapped', exists: 'provider.taken',
    provider_one_factor: 'provider.one_factor', still_in: 'provider.still_in', access_unconfirmed: 'provider.unconfirmed',
  } as const

  async function go() {
    busy = true
    failure = null
    try {
      await use(await prove())
    } catch (e) {
      failure = e
    }
    busy = false
  }
</script>

{#await ways() then offered}
  {#if offered.passkeys}
    <p class="row"><button type="button" disabled={busy} onclick={go}>{t('passkey.use')}</button></p>
    <Problem of={failure} />
  {/if}
  {#if provider && offered.provider}
    <p class="row">
      <a class="button" href="/v1/sessions/provider" onclick={() => sessionStorage.setItem('provider', String(Date.now()))}>
        {t('provider.use', { name: offered.provider })}
      </a>
    </p>
    {#if !traveller.empty}<p class="hint">{t('provider.clears', { name: offered.provider })}</p>{/if}
    {#if told && told !== 'in'}<p class="problem" role="alert"><Icon /> {t(why[told as keyof typeof why] ?? 'provider.refused')}</p>{/if}
  {/if}
{/await}

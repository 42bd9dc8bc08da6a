<!-- The settings: accounts, keys, systems to notify, and the country’s own. What is left open or in doubt stands above every tab. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, Head, Note, PageTabs, Reading, type Schemas, t, to } from '../../office/kit'
  import { readOffices } from '../../office/services'
  import StaffSheet from '../staff/StaffSheet.svelte'
  import Keys from './Keys.svelte'
  import OfficeWarnings from './OfficeWarnings.svelte'
  import Settings from './Settings.svelte'
  import Users from './Users.svelte'
  import Webhooks from './Webhooks.svelte'

  let { id }: { id: string } = $props()
  const [asked = '', section = ''] = $derived(id.split('/'))
  const tabs: [string, string][] = $derived([
    ['', t('accounts.title')], ['keys', t('keys.title')], ['systems', t('webhooks.title')], ['settings', t('settings.title')],
  ])
  const keys = new Reading((consistency) => answer(api.GET('/v1/keys', { params: { query: { consistency } } })))
  const offices = new Reading(readOffices)
  const keysLeft = $derived(keys.value?.items.filter((key) => key.maker_gone).map((key) => key.label) ?? [])
  /** The warnings of the last change, without those that stand until somebody decides. */
  let newNames = $state.raw<Schemas['OfficeWarning'][]>([])

  function refresh(warnings: Schemas['OfficeWarning'][] = []) {
    newNames = warnings.filter(({ code }) => code === 'new_post' || code === 'new_service')
    void keys.look()
    void offices.look()
  }
  onMount(refresh)
</script>

<main id="content" class="wide office">
  {#if id === 'staff'}<Head title={t('staff.import')} back={[to('accounts'), t('accounts.title')]} />
  {:else}<Head title={t('nav.accounts')} />{/if}
  {#if keysLeft.length}<Note role="alert">{t('keys.left', { labels: keysLeft.join(', ') })}</Note>{/if}
  <OfficeWarnings warnings={[...newNames, ...(offices.value?.warnings ?? [])]} />
  {#if id === 'staff'}<StaffSheet changed={refresh} />
  {:else}
    <PageTabs label={t('nav.accounts')} {tabs} {asked} address={(key) => to('accounts', key)}>
      {#snippet children(tab)}
        {#if tab === 'keys'}<Keys {keys} changed={refresh} />
        {:else if tab === 'settings'}<Settings {section} />
        {:else if tab}<Webhooks />
        {:else}<Users changed={refresh} />{/if}
      {/snippet}
    </PageTabs>
  {/if}
</main>

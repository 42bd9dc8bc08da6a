<!-- The list of partners with what concerns the whole country, or one partner. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { country, t as common } from '../lib/words.svelte'
  import { keepFresh } from '../upkeep/state'
  import { answer, api, begin, Head, join, PageTabs, Reading, Shown, t, to } from '../office/kit'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import Add from './Add.svelte'
  import Country from './Country.svelte'
  import Limits from './decisions/Limits.svelte'
  import List from './List.svelte'
  import Partner from './Partner.svelte'
  import Returned from './Returned.svelte'
  import Rules from './Rules.svelte'

  let { id }: { id: string } = $props()
  const partners = new Reading((consistency) => answer(api.GET('/v1/partners', { params: { query: { consistency } } })))
  // The policy is not read again under an open form, whose revision must show that somebody else has changed it.
  const rules = new Reading((consistency) => answer(api.GET('/v1/sharing-policy', { params: { query: { consistency } } })))
  const returned = new Reading(() => answer(api.GET('/v1/country/returned')))
  const done = () => Promise.all([partners.look(), rules.look(), returned.look()])
  keepFresh(partners, 30_000)
  onMount(() => void Promise.all([rules.look(), returned.look()]))
  const [asked = '', partnerTab = ''] = $derived(id.split('/'))
  const code = $derived(/^[A-Z]{3}$/.test(asked) ? asked : '')
  const partner = $derived(partners.value?.items.find((one) => one.country === code))
  const hasReturned = $derived(!!(returned.value?.items.length || returned.value?.unsettled || returned.value?.differences))
  const tabs: [string, string][] = $derived([
    ['', common('nav.partners')], ['rules', t('policy.title')], ['limits', t('terms.limits')], ['country', t('country.title')],
    ['restore', join(t('returned.title'), hasReturned && t('unit.trouble'))],
  ])
  $effect(() => void (code && begin()))
  // A colleague may have added the country since the list was read.
  $effect(() => void (code && untrack(() => partners.value && !partner && done())))
</script>

<main id="content" class="wide office">
  {#if code}
    <Head title={country(code)} note={join(partner?.name, partner?.phone)} back={[to('partners'), common('nav.partners')]} />
  {:else}
    <Head title={common('nav.partners')}><Add {done} /></Head>
  {/if}
  <PostsToCall />
  <Shown of={partners}>
    {#snippet children(page)}
      <Shown of={rules}>
        {#snippet children(policy)}
          {#if code}
            {#key code}<Partner {code} {partner} isFormer={!!page.former?.includes(code)} {policy} tab={partnerTab} {done} />{/key}
          {:else}
            <PageTabs label={common('nav.partners')} {tabs} {asked} address={(tab) => to('partners', tab)}>
              {#snippet children(tab)}
                {#if tab === 'rules'}<Rules {policy} {done} />
                {:else if tab === 'limits'}<Limits {policy} {done} />
                {:else if tab === 'country'}<Country changed={done} />
                {:else if tab === 'restore'}<Returned {returned} {done} />
                {:else}<List {page} {policy} />{/if}
              {/snippet}
            </PageTabs>
          {/if}
        {/snippet}
      </Shown>
    {/snippet}
  </Shown>
</main>

<!-- What has a deadline by law: incidents, and what people ask about their own data. -->
<script lang="ts">
  import { Head, PageTabs, session, t, to } from '../../office/kit'
  import Decisions from '../../feed/decisions/Decisions.svelte'
  import Canaries from './Canaries.svelte'
  import Cases from './Cases.svelte'

  let { id }: { id: string } = $props()
  // An administrator has the decisions on the partners' page.
  const pages = $derived([
    ['incidents', true], ['requests', session.may('requests.manage')], ['canaries', session.may('canaries.manage')],
    ['decisions', !session.may('cluster.manage')],
  ] as const)
  const tabs = $derived(pages.filter(([, isShown]) => isShown).map(([key]): [typeof key, string] => [key, t(`${key}.title`)]))
</script>

<main id="content" class="wide office">
  <Head title={t('nav.cases')} />
  <PageTabs label={t('nav.cases')} {tabs} asked={id} address={(tab) => to('cases', tab)}>
    {#snippet children(tab)}
      {#if tab === 'canaries'}<Canaries />{:else if tab === 'decisions'}<Decisions />{:else}{#key tab}<Cases kind={tab} />{/key}{/if}
    {/snippet}
  </PageTabs>
</main>

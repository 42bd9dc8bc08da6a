<script lang="ts">
  import { Head, PageTabs, session, t, to } from '../../office/kit'
  import Calibration from '../calibration/Calibration.svelte'
  import Activity from './Activity.svelte'
  import Paper from './Paper.svelte'

  let { id }: { id: string } = $props()
  const pages = [
    ['', 'figures.activity', 'statistics.read'], ['month', 'monthly.title', 'statistics.read'], ['privacy', 'paper.privacy', 'audit.read'],
    ['public', 'paper.public', 'statistics.read'], ['calibration', 'calibration.title', 'calibration.read'],
  ] as const
  const tabs = $derived(pages.filter(([, , may]) => session.may(may)).map(([key, title]): [string, string] => [key, t(title)]))
</script>

<main id="content" class="wide office">
  <Head title={t('nav.figures')} />
  <PageTabs label={t('nav.figures')} {tabs} asked={id} address={(tab) => to('figures', tab)}>
    {#snippet children(tab)}
      {#if tab === 'calibration'}<Calibration />
      {:else if tab === 'privacy' || tab === 'public'}{#key tab}<Paper kind={tab} />{/key}
      {:else}<Activity isMonthly={tab === 'month'} />{/if}
    {/snippet}
  </PageTabs>
</main>

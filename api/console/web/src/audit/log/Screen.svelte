<script lang="ts">
  import { Head, PageTabs, t, to } from '../../office/kit'
  import AgainstFace from './AgainstFace.svelte'
  import Audit from './Audit.svelte'
  import Dossier from './Dossier.svelte'
  import Erasures from './Erasures.svelte'
  import FileCheck from './FileCheck.svelte'
  import Journal from './Journal.svelte'
  import Verification from './Verification.svelte'

  let { id }: { id: string } = $props()
  const tabs = $derived<[string, string][]>([
    ['', t('trail.title')], ['faces', t('decided.against_face')], ['erasures', t('erasures.title')], ['journal', t('journal.title')],
    ['verification', t('verify.tab')],
  ])
</script>

<main id="content" class="wide office">
  {#if id.startsWith('dossier/')}
    <Dossier id={id.slice('dossier/'.length)} />
  {:else}
    <Head title={t('nav.log')} />
    <PageTabs label={t('nav.log')} {tabs} asked={id} address={(tab) => to('log', tab)}>
      {#snippet children(tab)}
        {#if tab === 'faces'}<AgainstFace />
        {:else if tab === 'erasures'}<Erasures />
        {:else if tab === 'journal'}<Journal />
        {:else if tab === 'verification'}<div class="halves"><FileCheck /><Verification /></div>
        {:else}<Audit />{/if}
      {/snippet}
    </PageTabs>
  {/if}
</main>

<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import '../../office/office.css'
  import { knowPeople } from '../../office/people.svelte'
  import { Reading } from '../../office/read.svelte'
  import { t } from '../../office/words'
  import Decisions from '../../partners/decisions/Decisions.svelte'
  import Canaries from './Canaries.svelte'
  import Cases from './Cases.svelte'
  import Incident from './Incident.svelte'
  import Request from './Request.svelte'

  /** What has a deadline by law: incidents, and what people ask about their own data. */
  const incidents = new Reading<Schemas['CaseList']>(() => answer(api.GET('/v1/incidents')))
  const requests = new Reading<Schemas['CaseList']>(() => answer(api.GET('/v1/subject-requests')))
  let adding = $state<'incident' | 'request' | null>(null)
  onMount(() => {
    void knowPeople()
    if (session.may('incidents.read')) void incidents.look()
    if (session.may('requests.manage')) void requests.look()
  })
</script>

<main id="content" class="wide office">
  <h1>{t('cases.title')}</h1>
  {#if session.may('incidents.read')}
    <header class="top">
      <div><h2>{t('incidents.title')}</h2><p>{t('incidents.help')}</p></div>
      {#if session.may('incidents.manage')}<button type="button" onclick={() => (adding = 'incident')}>{t('incident.add')}</button>{/if}
    </header>
    <Cases of={incidents} label={t('incidents.title')} none={t('incidents.none')} write={session.may('incidents.manage')} />
  {/if}
  {#if session.may('requests.manage')}
    <header class="top">
      <div><h2>{t('requests.title')}</h2><p>{t('requests.help')}</p></div>
      <button type="button" onclick={() => (adding = 'request')}>{t('request.add')}</button>
    </header>
    <Cases of={requests} label={t('requests.title')} none={t('requests.none')} write />
  {/if}
  {#if session.may('canaries.manage')}<Canaries />{/if}
  {#if !session.may('cluster.manage')}<Decisions />{/if}
</main>
{#if adding === 'incident'}<Incident done={() => incidents.look()} close={() => (adding = null)} />
{:else if adding}<Request done={() => requests.look()} close={() => (adding = null)} />{/if}

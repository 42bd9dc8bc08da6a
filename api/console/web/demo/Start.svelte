<!-- The first page: the roles, the tour, and what else there is to try. -->
<script lang="ts">
  import { ChevronRight, Eye, List, Lock, ScanFace, Server, UserRound } from 'lucide'
  import Card from '../src/ui/Card.svelte'
  import Icon from '../src/ui/Icon.svelte'
  import Languages from '../src/ui/Languages.svelte'
  import Note from '../src/ui/Note.svelte'
  import OwnFace from './OwnFace.svelte'
  import Progress from './Progress.svelte'
  import { mainRoles } from './server'
  import { steps } from './steps'
  import Switches from './Switches.svelte'
  import { visit } from './visit.svelte'
  import { t } from './words'

  const icons = { officer: ScanFace, supervisor: UserRound, keeper: List, administrator: Server, auditor: Lock }
  const curl = $derived([
    `curl ${location.origin}/v1/match`, `-H 'Authorization: Bearer ${visit.state?.key}'`, "-H 'Content-Type: application/json'",
    `-d '${JSON.stringify(visit.state?.search)}'`,
  ].join(' \\\n  '))
</script>

<header>
  <div>
    <div class="top"><b><Icon of={Eye} /> Vigie</b> <Languages /></div>
    <h1>{t('demo.title')}</h1>
    <p>{t('demo.intro')}</p>
  </div>
</header>
<main>
  <nav aria-label={t('demo.roles')}>
    {#each mainRoles as role (role)}
      <button type="button" onclick={() => visit.enter(role)}>
        <Icon of={icons[role]} /> <b>{t(`who.${role}`)}</b> <span>{t(`who.${role}.does`)}</span>
        <span class="button">{t('demo.enter')}</span>
      </button>
    {/each}
  </nav>
  {#if visit.state && !visit.state.has_faces}<Note>{t('demo.no_faces')}</Note>{/if}
  <Card title={t('tour.title')}>
    {#snippet aside()}<button type="button" class="main" onclick={() => visit.play(0)}>{t('tour.start')}</button>{/snippet}
    <ol>
      {#each steps as { id }, i (id)}
        <li>
          <button type="button" onclick={() => visit.play(i)}>
            <i>{i + 1}</i> <span><b>{t(`${id}.title`)}</b> {t(`${id}.note`)}</span> <Icon of={ChevronRight} />
          </button>
        </li>
      {/each}
    </ol>
  </Card>
  {#if visit.state}
    <div class="more">
      <Card title={t('self.title')}><OwnFace /></Card>
      <Card title={t('demo.break')}>
        <p>{t('demo.break.help')}</p>
        <div class="row"><Switches /></div>
        <div class="row">
          {#each ['edge-officer', 'edge-supervisor', 'neighbour'] as const as role (role)}
            <button type="button" class="quiet" onclick={() => visit.enter(role)}>{t(`who.${role}`)}</button>
          {/each}
        </div>
      </Card>
    </div>
    <Card title={t('demo.api')}>
      {#snippet aside()}<a href="/docs" target="_blank">{t('demo.reference')}</a>{/snippet}
      <pre>{curl}</pre>
    </Card>
  {/if}
  <Progress />
</main>

<style>
  header { padding: 1rem 0 4rem; background: var(--navy); color: #fff; }
  header > div, main { width: 100%; max-width: 69rem; margin: 0 auto; padding: 0 var(--pad); }
  header p { color: var(--on-navy); }
  .top { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; }
  .top b { font-size: var(--text-title); }
  .top :global(button.quiet:not([aria-pressed='true'])) { color: var(--on-navy); }
  h1 { margin-top: var(--gap); font-size: clamp(1.4rem, 2vw, 1.7rem); }
  main { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--pad); margin-top: -3rem; padding-bottom: 2rem; }
  main :global(.panel) { padding: 1rem; border: 1px solid var(--rule); border-radius: var(--radius); background: var(--card); }
  main :global(.heading) { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap); }
  main :global(h2) { margin: 0; }
  .row { flex-wrap: wrap; }
  a { color: var(--main); }
  nav, .more { display: grid; grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr)); gap: var(--pad); }
  .more { grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr)); }
  nav > button { display: grid; grid-template: auto auto 1fr auto / 1fr; padding: 1rem; border-color: var(--rule); text-align: start; }
  nav :global(svg) { color: var(--main); font-size: 1.25rem; }
  nav .button { min-height: 44px; }
  nav span:not(.button), li span { color: var(--soft); font-size: var(--text-small); font-weight: 400; }
  button.main { flex: none; width: auto; min-height: 44px; }
  ol { margin: var(--gap) 0 0; padding: 0; list-style: none; }
  li button { width: 100%; padding: var(--gap) 0; border: 0; border-top: 1px solid var(--rule); border-radius: 0; text-align: start; }
  li span { flex: 1; }
  li b { display: block; color: var(--ink); font-size: 1rem; }
  i { display: grid; place-items: center; width: 1.8rem; height: 1.8rem; border-radius: 50%; background: var(--tint); font-style: normal; }
  pre { margin: var(--gap) 0 0; font-size: var(--text-small); white-space: pre-wrap; overflow-wrap: anywhere; user-select: all; }
</style>

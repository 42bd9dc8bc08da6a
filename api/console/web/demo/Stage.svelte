<!-- The real console, below a bar that changes the role and leads through the tour. -->
<script lang="ts">
  import { ChevronRight, House } from 'lucide'
  import Icon from '../src/ui/Icon.svelte'
  import { forgetOpenLeads, searchAtDesk } from './desk'
  import Progress from './Progress.svelte'
  import { mainRoles } from './server'
  import { steps } from './steps'
  import Switches from './Switches.svelte'
  import { type View, visit } from './visit.svelte'
  import { t } from './words'

  let { view }: { view: View } = $props()
  const { place } = $derived(view)
  const scenes = $derived(place ? steps[place.step]!.scenes : [])
  const isLastScene = $derived(place?.scene === scenes.length - 1)
  const isEnd = $derived(isLastScene && place?.step === steps.length - 1)
  const nextLabel = $derived(isEnd ? 'tour.end' : isLastScene ? 'tour.next_step' : scenes[place?.scene ?? 0]?.next ?? 'tour.next')

  function goOn(): void {
    if (!place || isEnd) visit.leave()
    else if (isLastScene) void visit.play(place.step + 1)
    else void visit.play(place.step, place.scene + 1)
  }

  function work(frame: HTMLIFrameElement): () => void {
    forgetOpenLeads()
    // A visitor who reads must not find the screen locked.
    const awake = setInterval(() => frame.contentWindow?.dispatchEvent(new Event('input')), 30_000)
    void Promise.resolve().then(() => view.search && searchAtDesk(frame, view.search, !!visit.state?.has_portraits)).catch((e: Error) => {
      if (e.name !== 'AbortError') visit.problem = e.message
    })
    return () => clearInterval(awake)
  }
</script>

<div class="stage">
  <header>
    <nav aria-label={t('demo.roles')}>
      <button type="button" onclick={visit.leave}><Icon of={House} /> {t('demo.home')}</button>
      {#each mainRoles as role (role)}
        <button type="button" class={{ spare: place }} aria-current={view.role === role}
          onclick={() => visit.enter(role)}>{t(`who.${role}`)}</button>
      {/each}
      <span></span>
      {#if !place}<Switches />{/if}
      {#each place ? steps : [] as { id }, i (id)}
        <button type="button" aria-current={place?.step === i && 'step'} title={t(`${id}.title`)} aria-label="{i + 1}. {t(`${id}.title`)}"
          onclick={() => visit.play(i)}>{i + 1}</button>
      {/each}
    </nav>
    {#if view.text}
      <div class="tour">
        <div aria-live="polite">
          <h1>
            {#if place}{place.step + 1}. {t(`${steps[place.step]!.id}.title`)} ·{/if}
            <span>{t('tour.as', { role: t(`who.${view.role}`) })}</span>
          </h1>
          <p>{t(view.text)} {#if view.search?.photo && !visit.state?.has_portraits}<b>{t('tour.no_photo')}</b>{/if}</p>
        </div>
        {#if place}
          <button type="button" aria-disabled={visit.isBusy} onclick={goOn}>{t(nextLabel)} <Icon of={ChevronRight} /></button>
        {/if}
      </div>
    {/if}
  </header>
  <main>
    {#key view}<iframe src="/?console#/{view.screen}" title={t(`who.${view.role}`)} allow="camera" {@attach work}></iframe>{/key}
  </main>
  <Progress />
</div>

<style>
  .stage { display: grid; grid-template: auto 1fr / minmax(0, 1fr); height: 100dvh; }
  header { border-bottom: 3px solid var(--amber); background: #06131d; color: #fff; --control: 32px; }
  nav { display: flex; gap: .25rem; padding: .25rem var(--gap); overflow-x: auto; font-size: var(--text-small); white-space: nowrap; }
  nav span { flex: 1; }
  nav :global(button) { padding-inline: var(--pad); }
  nav :global(button:not(.broken)) { border-color: #44586a; background: none; color: #fff; }
  nav button:is([aria-current='true'], [aria-current='step']) { background: #fff; color: var(--navy); }
  header :global(:focus-visible) { outline-color: var(--amber); }
  .tour { display: flex; flex-wrap: wrap; align-items: center; gap: .25rem 1rem; padding: .1rem var(--pad) .4rem; }
  .tour div { flex: 1 1 20rem; }
  h1 { margin: 0; font-size: 1rem; letter-spacing: 0; }
  h1 span { color: var(--amber); }
  p { margin: .1rem 0 0; font-size: .95rem; line-height: 1.25; }
  .tour button { min-height: 44px; border-color: var(--amber); background: var(--amber); color: #2b1d00; }
  iframe { display: block; width: 100%; height: 100%; border: 0; }
  /* On a phone the steps take the place of the roles, and the text leaves the window to the console. */
  @media (max-width: 40rem) {
    .spare { display: none; }
    h1, p { font-size: .85rem; }
    .tour { flex-wrap: nowrap; gap: var(--gap); }
    .tour button { flex: 0 0 6.5rem; gap: 0; padding-inline: .3rem; font-size: .85rem; }
  }
</style>

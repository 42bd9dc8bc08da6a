<!-- Says that the demonstration is at work, or why it has failed. -->
<script lang="ts">
  import { visit } from './visit.svelte'
  import { t } from './words'

  const isAboutFace = $derived(/\bfaces?\b|decoded/.test(visit.problem))
</script>

<div role="status">
  {#if visit.isBusy && visit.state}<p class="busy">{t('demo.busy')} <small>{visit.state.is_cut ? t('demo.busy.link') : ''}</small></p>
  {:else if visit.problem}
    <p class="failed">{t(isAboutFace ? 'self.refused' : 'demo.failed')} <small lang="en">{visit.problem}</small></p>
  {/if}
</div>

<style>
  p { position: fixed; inset: auto 1rem 1rem; z-index: 2; width: fit-content; margin: 0 auto; padding: var(--pad) 1.5rem; }
  p { border-radius: var(--radius); background: var(--yellow); color: #000; font-weight: 600; }
  .busy { animation: appear 0s .4s backwards; }
  small { display: block; font-weight: 400; }
  @keyframes appear { from { visibility: hidden; } }
</style>

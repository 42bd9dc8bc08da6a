<script lang="ts">
  import { session } from '../session.svelte'
  import { chooseSound, wantsSound } from '../sound'
  import { theme, type Theme } from '../theme'
  import { traveller } from '../traveller.svelte'
  import { advice, age, colon, country, t } from '../words.svelte'
  import Languages from './Languages.svelte'

  let open = $state(false)
  let opener: HTMLElement
  let display = $state(theme())
  const me = $derived(session.me!)
  const stamp = $derived(me.stamp)
  const stale = $derived(stamp.age_ms + session.now - session.heard)
  const mayLackEntries = $derived(stamp.clock_doubt && stamp.clock_doubt.machine < stamp.clock_doubt.trusted)
  const specimen = $derived(me.country === 'UTO' || traveller.lead?.candidates.some((c) => c.specimen))

  function choose(to: Theme) {
    display = theme(to)
  }
  function close(e: KeyboardEvent) {
    if (e.key !== 'Escape') return
    open = false
    opener.focus()
  }
</script>

<header class="bar">
  <div class="who">
    <strong class="logo">{me.post || t('status.nopost')}</strong>
    <span>{me.name}</span>
    <span class="node">{t('status.node', { name: me.node_name || stamp.node.slice(0, 8) })}</span>
  </div>
  <button class="quiet" bind:this={opener} aria-expanded={open} aria-controls="menu" onclick={() => (open = !open)}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 7h16M4 12h16M4 17h16" /></svg>{t('menu.open')}
  </button>
  <p class="state" role="status" aria-label={t('status.label')}>
    {#if !session.reachable}
      <span class="bad">✕ {t('status.lost', { age: age(session.now - session.heard) })}</span> <span>{t('status.lost.help')}</span>
    {:else if !stamp.connected}
      <span class="warn">▲ {t('status.cut', { age: age(stale) })}</span> <span>{t('status.cut.help')}</span>
    {:else}
      <span class="good">● {t('status.connected')}</span> <span>{stale < 60_000 ? t('status.fresh') : t('status.age', { age: age(stale) })}</span>
    {/if}
  </p>
  {#if stamp.partners?.length}
    <p class="lists">{t('lead.list')}{colon()}{#each stamp.partners as p, i (p.origin)}{i ? ' · ' : ''}<span class:warn={p.late || p.quarantine}>{p.late || p.quarantine ? '▲ ' : ''}{country(p.origin)} {age(p.age_ms + session.now - session.heard)}</span>{/each}</p>
  {/if}
  {#if session.unsent && !session.reachable}<p class="mark">▲ {t('status.unsent', { n: session.unsent })}</p>{/if}
  {#if stamp.diverged}<p class="mark bad">✕ {t('status.diverged')}</p>{/if}
  {#if stamp.clock_doubt}
    {@const doubt = stamp.clock_doubt}
    <details class="mark" open={mayLackEntries}>
      <summary>{t('status.clock', { name: me.node_name ?? '' })}</summary>
      {advice(doubt.advice)} {advice(doubt.remedy)}
    </details>
  {/if}
  {#if stamp.provisional}<p class="mark">{t('status.provisional', { n: stamp.provisional })}</p>{/if}
  {#if specimen}<p class="mark">{t('status.specimen')}</p>{/if}
  {#if open}
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div id="menu" class="menu" onkeydown={close}>
    <Languages />
    <fieldset class="choice">
      <legend>{t('menu.theme')}</legend>
      {#each ['auto', 'light', 'dark'] as const as one (one)}
        <button type="button" class="quiet" aria-pressed={display === one} onclick={() => choose(one)}>{t(`menu.theme.${one}`)}</button>
      {/each}
    </fieldset>
    <label class="check">
      <input type="checkbox" checked={wantsSound()} onchange={(e) => chooseSound(e.currentTarget.checked)} /> {t('menu.sound')}
    </label>
    {#await import('../passkey/Item.svelte') then mine}<mine.default />{:catch}<!-- the link is down -->{/await}
    <button onclick={() => session.lock('chosen')}>{t('menu.lock')}</button>
    <button onclick={() => session.leave()}>{t('menu.leave')}</button>
  </div>
  {/if}
</header>

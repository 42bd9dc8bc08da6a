<!-- How far long work is, with its mean rate and a button that stops it. Without a total, the bar shows only that work goes on. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { t } from '../lib/words.svelte'

  let { text, done = 0, total, stop }: { text: string; done?: number; total?: number; stop: () => void } = $props()
  const [began, before] = [performance.now(), untrack(() => done)]
  const computeRate = (count: number, ms: number): number => (ms < 1000 ? 0 : Math.round((1000 * count) / ms))
  const rate = $derived(computeRate(done - before, performance.now() - began))
</script>

<div class="progress">
  <label>{text}{rate > 0 ? ` · ${rate}/s` : ''}<progress {...total ? { max: total, value: done } : {}}></progress></label>
  <button type="button" onclick={stop}>{t('interrupt')}</button>
</div>

<script lang="ts">
  import { t } from '../lib/words.svelte'

  let { enabled, onclick }: { enabled: boolean; onclick: () => void } = $props()
</script>

<button type="button" class="shutter" disabled={!enabled} aria-label={t('photo.take')} {onclick}></button>

<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { advice } from '../../lib/words.svelte'
  import { t } from '../../office/words'

  /** What a change does to the entries on the list. */
  let { of: p }: { of: Schemas['FamilyPreview'] } = $props()
</script>

<div class="problem" role="status">
  <p>{t('family.effect', { bearers: p.bearers, linked: p.linked, parted: p.parted })}</p>
  <p>{advice(p.notice)}</p>
</div>

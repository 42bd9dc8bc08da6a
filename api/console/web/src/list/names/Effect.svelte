<script lang="ts">
  import { advice, type Schemas, t } from '../../office/kit'

  /** What a change does to the entries on the list. */
  let { of: p }: { of: Schemas['FamilyPreview'] } = $props()
</script>

<div class="problem" role="status">
  <p>{t('family.effect', { bearers: p.bearers, linked: p.linked, parted: p.parted })}</p>
  <p>{advice(p.notice)}</p>
</div>

<!-- Names the warrants that stay when one of a person's ends. -->
<script lang="ts">
  import { type Schemas, t } from '../office/kit'

  let { of = [] }: { of?: Schemas['OtherWarrant'][] } = $props()
  const names = $derived(of.map((other) => [other.case_reference, other.origin.authority, t(`action.${other.action}`)].filter(Boolean)))
</script>

{#if of.length}<p>{t('link.others')} <bdi>{names.map((parts) => parts.join(' · ')).join(' ; ')}</bdi></p>{/if}

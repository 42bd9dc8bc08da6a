<!-- Warns that an entry is marked for countries which are not known as partners. Only administrators may read the list of those. -->
<script lang="ts">
  import { country, listed, Note, session, t } from '../office/kit'

  let { codes }: { codes: string[] } = $props()
  const known = $derived([session.me?.country, ...(session.me?.stamp.partners ?? []).map(({ origin }) => origin)])
  const others = $derived([...new Set(codes)].filter((code) => !known.includes(code)))
</script>

{#if others.length}<Note role="status">{t('sharing.no_partner', { countries: listed(others.map(country)) })}</Note>{/if}

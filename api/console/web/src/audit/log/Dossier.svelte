<!-- Writes the signed file on a hit for a court. -->
<script lang="ts">
  import { api, Head, t, to } from '../../office/kit'
  import Disclose from './Disclose.svelte'

  let { id }: { id: string } = $props()
  let unconfirmed = $state(false)
  const params = $derived({ path: { adjudication: id } })
</script>

<Head title={t('dossier')} back={[to('second', id), t('nav.second')]} />
<Disclose form="court/{id}" name="{id}.zip" help={t('dossier.help')} go={t('dossier.go')} ask={(why, signal) =>
  api.POST('/v1/adjudications/{adjudication}/dossier', { params, body: { ...why, unconfirmed }, parseAs: 'blob', signal })}>
  <label class="check"><input type="checkbox" bind:checked={unconfirmed} /> {t('dossier.unconfirmed')}</label>
</Disclose>

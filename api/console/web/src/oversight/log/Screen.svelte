<script lang="ts">
  import '../../office/office.css'
  import Audit from './Audit.svelte'
  import Dossier from './Dossier.svelte'
  import Erasures from './Erasures.svelte'
  import Journal from './Journal.svelte'

  let { id }: { id: string } = $props()
</script>

<main id="content" class="wide office">
  {#if id === 'erasures'}<Erasures />{:else if id === 'journal'}<Journal />{:else if id.startsWith('dossier/')}<Dossier id={id.slice(8)} />{:else}<Audit />{/if}
</main>

<script lang="ts">
  import NewPassword from './NewPassword.svelte'
</script>

<NewPassword isChosen />

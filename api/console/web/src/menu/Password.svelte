<script lang="ts">
  import NewPassword from '../screens/NewPassword.svelte'
</script>

<NewPassword isChosen />

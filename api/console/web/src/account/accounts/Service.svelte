<script lang="ts">
  import { Input, t } from '../../office/kit'
  import { isSameOffice, services } from '../../office/services'

  /** The service that an account or a machine works for; empty is the one that runs the cluster. */
  let { value = $bindable() }: { value: string } = $props()
  let known = $state.raw<string[]>([])
  void services().then((all) => (known = all), () => {}) // it can be typed all the same

  function chooseHint(): string {
    const name = known[0]
    if (!name || !value.trim()) return t('account.service.hint', { name: name ?? '–' })
    if (isSameOffice(name, value)) return t('offices.host', { name })
    return known.some((other) => isSameOffice(other, value)) ? t('account.service.hint', { name }) : t('offices.new')
  }
</script>

<Input label={t('account.service')} at="/authority" bind:value maxlength={200} list="services" hint={chooseHint()} />
<datalist id="services">{#each known.slice(1) as name (name)}<option value={name}></option>{/each}</datalist>

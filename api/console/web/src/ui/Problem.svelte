<script lang="ts">
  import { session } from '../account/session.svelte'
  import { Refused, Unreachable } from '../lib/api'
  import { advice, colon, type Key, t, word } from '../lib/words.svelte'
  import Icon from './Icon.svelte'

  // about: the thing that the problem is with, where the node's words leave that open.
  let { of, about }: { of: unknown; about?: string } = $props()

  /** The officer's fields, by where the node finds them in a search. */
  const fields = { names: 'person.name', birth: 'person.birth', documents: 'person.number', nationality: 'papers.nationality' } as const

  /** What to do, in the reader's language: the node's own advice before ours. */
  function words(e: unknown): string {
    if (e instanceof Unreachable) return t('problem.unreachable')
    if (!(e instanceof Refused)) return String(e)
    const p = e.problem
    // Our words send the officer to the field of the lines, which does not help when they stand in the name.
    const isInName = p.errors?.some((f) => f.pointer?.startsWith('/names/'))
    if (p.code === 'mrz_check_digit' && !isInName) return t('problem.mrz_check_digit')
    if (p.advice?.fr) return advice(p.advice)
    const refusal = word('refusal', p.errors?.[0]?.code ?? p.code, '')
    if (refusal) return refusal
    switch (p.code) {
      case 'too_many_attempts':
        return t('problem.too_many_attempts', { seconds: e.retryAfter || 5 })
      case 'timeout': case 'outcome_unknown': case 'index_not_reached':
        return t('problem.overloaded')
      case 'no_leader':
        return t(session.phase === 'in' ? 'problem.cut' : 'problem.no_leader')
      case 'machine_expelled':
      case 'invalid_credentials': case 'forbidden': case 'overloaded': case 'audit_unavailable': case 'face_search_off': case 'body_too_large':
        return t(`problem.${p.code}` satisfies Key)
      case 'invalid': case 'invalid_request':
        for (const f of p.errors ?? []) {
          if (f.pointer === '/documents/0/issuer') return t('problem.field', { field: t('papers.issuer') })
          const field = fields[(f.pointer ?? '').split('/')[1] as keyof typeof fields]
          if (field) return t('problem.field', { field: t(field) })
        }
        return t('problem.invalid')
    }
    return t('problem.other', { code: p.code, trace: p.trace_id })
  }
</script>

{#if of}
  <p class="problem" role="alert"><Icon /> {about ? about + colon() : ''}{words(of)}</p>
{/if}

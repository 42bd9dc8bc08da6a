openapi: 3.0.3
info:
  title: Vigie
  version: 1.0.0
  description: |
    The REST interface of a Vigie node: a replicated watchlist of wanted
    smugglers and traffickers that answers a probe (face, name, document) with a
    ranked, explained *lead*. A lead is never an identification: a person
    decides.

    **Who may call what.** Every operation names its permission in `x-permission`; a role without it gets 403.
    `public` needs no account, `own` any account. `x-audit` names the kind of audit event that is written before the
    answer leaves; if it can't be made, the answer is 503 `audit_unavailable` and nothing is disclosed.

    **Mistakes.** `x-change` says whether an operation is `undone by` another, `previewed` by `POST /v1/previews`, or `harmless`
    because it takes nothing out of use.

    **Idle sessions** end after `sign_in.idle` without a request (401); API keys never do. A screen sends
    `X-Vigie-Background: 1` at its sign-in, and with every request that no person has caused. Such reads, and a
    browser's event streams, do not count as activity. Once a screen's session is idle, these requests work only for
    operations marked `x-locked-screen`, until `POST /v1/me/presence` proves that the person is back.

    **A screen's session locks** after five minutes without its person, or by `DELETE /v1/me/presence`. It then serves only those
    operations, referrals on earlier leads, and an import that is running. All else is 401 `screen_locked`. For an operation marked
    `x-fresh-proof`, a person must have signed in or unlocked within the last five minutes (403 `proof_required`).

    **A long outage.** A machine that has been cut off for longer than `sign_in.offline` serves the desk and the second line. It
    refuses to browse or export the list (403 `offline_too_long`).

    **Errors** are RFC 9457 problems (`application/problem+json`). `code` is
    stable and `type` is `urn:vigie:problem:<code>`. 400 means that the request
    does not fit this contract, 422 that it fits but breaks a rule. No error
    repeats a value that was sent. An unknown field is named when it is spelt
    like a field (`^[a-z_]{1,40}$`), else the object that holds it; an object
    that names a member twice is refused (`duplicate_key`). Control and
    bidirectional characters are refused in every text but passwords and MRZ
    lines (422, `control_character`).

    **Consistency.** Reads of the registry are linearizable by default
    (`consistency=leader`) and fail with 503 `no_leader` on a node that is cut
    off; `consistency=local` answers from the node's own copy, and the
    `X-Vigie-*` headers say how old that is. A match always answers from the
    local copy. `min_index` makes a read wait until the node has applied the
    index that an earlier write returned.

    **Writes** take an `Idempotency-Key`: the same key with the same request within 24 hours gives the first answer
    again (`replayed`), with another request 422 `idempotency_mismatch`. Changes of an entry take `If-Match` with its
    revision: the answer is 428 without the header, and 412 if the entry has changed since.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
servers:
  - url: /
    description: the node that serves this document
security:
  - session: []
  - cookie: []
tags:
  - {name: sessions, description: 'Signing in, and your own account.'}
  - {name: accounts, description: 'Accounts of people and keys of machines.'}
  - {name: match, description: 'Searching the list for a traveller.'}
  - {name: adjudications, description: 'Verdicts and measures on leads.'}
  - {name: entries, description: 'The watchlist.'}
  - {name: provisional, description: 'Entries of a node that is cut off.'}
  - {name: faces, description: 'Photos and templates of entries.'}
  - {name: documents, description: 'Documents that are reported lost, stolen, revoked or forged.'}
  - {name: imports, description: 'Writing many entries at once.'}
  - {name: cluster, description: 'The nodes.'}
  - {name: partners, description: 'Sharing with partner countries.'}
  - {name: calibration, description: 'How face scores become evidence and thresholds.'}
  - {name: families, description: 'Which spellings are one name.'}
  - {name: audit, description: 'The audit log.'}
  - {name: statistics, description: 'Counts of searches, leads and verdicts.'}
  - {name: cases, description: 'Incidents and people''s requests, which have legal deadlines.'}
  - {name: service, description: 'Health, metrics and this document.'}

paths:
  /v1/sessions:
    post:
      operationId: createSession
      tags: [sessions]
      summary: Sign in
      description: |
        Returns an opaque token for the `Authorization: Bearer` header, and sets the same token as a
        cookie (Secure, HttpOnly, SameSite=Strict). Attempts are limited per login and address
        (429). The answer does not tell whether the login exists. Where the account needs both a
        password and a passkey, the right password alone gets 403 `passkey_required`: send it again
        with `passkey`. At a post that is cut off the session is valid on this node only.
      x-permission: public
      x-audit: login
      x-change: undone by endSession
      x-max-body: 16384
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SessionCreate'}
            example: {login: a.diop, password: a long secret sentence}
      responses:
        '201':
          description: Signed in.
          headers:
            Set-Cookie: {description: 'The session cookie.', schema: {type: string}}
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
              example:
                token: vs_q83vEjRWeJASNFZ4kBI0VniQEjRWeJASNFZ4kBI0Vng.42
                expires_at: '2026-11-23T20:00:00Z'
                user: {id: 0192f0c1-1111-7abc-8def-0123456789ab, login: a.diop, role: officer, disabled: false, must_change: false, post: rosso, created_at: '2026-11-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sessions/current:
    delete:
      operationId: endSession
      tags: [sessions]
      summary: Sign out
      description: |
        Ends the session of this request on every node that can be reached, and clears the cookie. A browser
        that signed in at the identity provider should then open the address in `X-Vigie-Next`.
      x-permission: own
      x-audit: logout
      x-change: undone by createSession
      x-locked-screen: true
      responses:
        '204':
          description: Signed out.
          headers:
            X-Vigie-Next:
              description: >-
                The provider's page that signs this browser out there too (OpenID Connect RP-Initiated Logout 1.0).
                If the provider does not answer, it is the console's page that says so.
              schema: {type: string}
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sessions/passkey:
    post:
      operationId: createPasskeySession
      tags: [sessions]
      summary: Sign in with a passkey
      description: |
        Returns a session, as `POST /v1/sessions` does. Send the authenticator's answer to a
        challenge from `POST /v1/passkeys/challenge`. Each answer works once. At a post that is cut
        off, the session is valid on this node only.
      x-permission: public
      x-audit: login
      x-change: undone by endSession
      x-max-body: 16384
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasskeyProof'}
            example: {ticket: dGlja2V0, id: Y3JlZGVudGlhbA, client_data: e30, authenticator_data: ZGF0YQ, signature: c2ln, user: dXNlcg}
      responses:
        '201':
          description: Signed in.
          headers:
            Set-Cookie: {description: 'The session cookie.', schema: {type: string}}
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
              example:
                token: vs_q83vEjRWeJASNFZ4kBI0VniQEjRWeJASNFZ4kBI0Vng.42
                expires_at: '2026-11-23T20:00:00Z'
                user: {id: 0192f0c1-1111-7abc-8def-0123456789ab, login: a.diop, role: officer, disabled: false, must_change: false, post: rosso, created_at: '2026-11-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sessions/provider:
    get:
      operationId: startProviderSession
      tags: [sessions]
      summary: Sign in at the identity provider
      description: |
        Redirects from the sign-in page to the ministry's identity provider (OpenID Connect), which
        later redirects back. While the provider is unreachable, people can still sign in with a
        password or a passkey.
      x-permission: public
      x-audit: none
      security: []
      responses:
        '303':
          description: To the provider, or back to the console with the code of the problem.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sessions/provider/return:
    get:
      operationId: finishProviderSession
      tags: [sessions]
      summary: Finish a sign-in at the identity provider
      description: >-
        The provider sends people to this address, also after a sign-out. It redirects to the console, with a
        session or with the code of the problem. Unknown parameters are ignored (RFC 6749, section 4.1.2). A client that accepts
        `text/html` gets no problem document.
      x-permission: public
      x-audit: login
      security: []
      parameters:
        - {name: code, in: query, description: 'The providers code.', schema: {type: string, maxLength: 4096}}
        - {name: state, in: query, description: 'What the ticket names.', schema: {type: string, maxLength: 4096}}
        - {name: error, in: query, description: 'Why the provider refuses.', schema: {type: string, maxLength: 4096}}
        - {name: error_description, in: query, description: 'The same in words.', schema: {type: string, maxLength: 4096}}
        - {name: error_uri, in: query, description: 'More about it.', schema: {type: string, maxLength: 4096}}
        - {name: iss, in: query, description: 'The issuer.', schema: {type: string, maxLength: 4096}}
        - {name: session_state, in: query, description: 'Of the providers own.', schema: {type: string, maxLength: 4096}}
        - {name: scope, in: query, description: 'What was granted.', schema: {type: string, maxLength: 4096}}
        - {name: vigie_provider, in: cookie, description: 'The ticket of the visit.', schema: {type: string, maxLength: 4096}}
      responses:
        '303':
          description: To the console.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sessions/provider/logout:
    post:
      operationId: endProviderSessions
      tags: [sessions]
      summary: End the sessions of a person who is signed out at the provider
      description: |
        The provider calls this operation (OpenID Connect Back-Channel Logout 1.0), when a person signs out
        there or their account is closed. A token with `sid` ends the sessions of that sign-in, and one without it
        ends all of the person's.
      x-permission: public
      x-audit: logout
      x-change: undone by createSession
      x-max-body: 16384
      security: []
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [logout_token]
              properties:
                logout_token: {type: string, maxLength: 16000}
            example: {logout_token: eyJhbGciOiJSUzI1NiJ9.e30.c2ln}
      responses:
        '204':
          description: Ended.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sign-in:
    get:
      operationId: getSignIn
      tags: [sessions]
      summary: List the ways to sign in
      description: Tells the sign-in page which methods this node offers besides a password.
      x-permission: public
      x-audit: none
      security: []
      responses:
        '200':
          description: The ways.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignInWays'}
              example: {passkeys: true, provider: Police nationale}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/passkeys/challenge:
    post:
      operationId: createPasskeyChallenge
      tags: [sessions]
      summary: Get a challenge for a passkey
      description: |
        Returns the challenge that a passkey signs for a sign-in, for a second factor, or to unlock
        a screen. Any node accepts the answer within five minutes. Returns 404 `passkeys_off` if no
        domain is configured.
      x-permission: public
      x-audit: none
      x-change: harmless
      security: []
      responses:
        '200':
          description: The challenge.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasskeyChallenge'}
              example: {ticket: dGlja2V0, challenge: Y2hhbGxlbmdl, domain: vigie.example}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}


  /v1/me:
    get:
      operationId: getMe
      tags: [sessions]
      summary: Read your own account and the age of the list
      description: |
        Returns the account of this request with its permissions, and the stamp of the node's list, for a
        status line that is always visible.
      x-permission: own
      x-audit: none
      x-locked-screen: true
      responses:
        '200':
          description: The account.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Me'}
              example:
                id: 0192f0c1-1111-7abc-8def-0123456789ab
                name: a.diop
                kind: user
                role: officer
                post: rosso
                must_change: false
                node_name: rosso-1
                permissions: [match.run]
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 42, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 120, connected: true, entries: 50}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/password:
    put:
      operationId: changeMyPassword
      tags: [sessions]
      summary: Change your own password
      description: Needs the old password. Ends every session of the account, this one included; sign in again. Machines (API keys) have no password and get 403.
      x-permission: own
      x-audit: policy
      x-change: undone by updateUser
      x-max-body: 8192
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordChange'}
            example: {old: a long secret sentence, new: another long secret sentence}
      responses:
        '204':
          description: Changed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/presence:
    post:
      operationId: confirmPresence
      tags: [sessions]
      summary: Unlock a screen with a password or a passkey
      description: |
        Checks the password or a passkey of the session's own account, after a screen has locked
        itself, or before an export. It needs no leader, so that a post that is cut off can unlock its
        screens. Attempts are limited like sign-in attempts. An account from the identity provider
        has no password: the person uses a passkey, or signs in again.
      x-permission: own
      x-audit: login
      x-change: harmless
      x-locked-screen: true
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PresenceInput'}
            example: {password: a long secret sentence}
      responses:
        '204':
          description: It is.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    delete:
      operationId: lockScreen
      tags: [sessions]
      summary: Lock your screen
      description: |
        Locks a screen's session at this node at once, until `POST /v1/me/presence`. It needs no leader. Other nodes lock it five
        minutes after its last use. A session that signed in without `X-Vigie-Background` has no lock, and stays as it is.
      x-permission: own
      x-audit: none
      x-change: undone by confirmPresence
      x-locked-screen: true
      responses:
        '204':
          description: Locked.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/passkeys:
    get:
      operationId: listMyPasskeys
      tags: [sessions]
      summary: List your own passkeys
      description: Returns the passkeys of this account, as this node knows them. Machines (API keys) have none and get 403.
      x-permission: own
      x-audit: none
      responses:
        '200':
          description: The passkeys.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasskeyList'}
              example: {items: [{id: 3f2a9c0011223344, name: tablette de Rosso, synced: false, created_at: '2026-11-01T08:00:00Z', used_at: '2026-11-23T08:00:00Z'}]}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: addMyPasskey
      tags: [sessions]
      summary: Add a passkey to your own account
      description: |
        Takes the authenticator's answer to a challenge of `POST /v1/me/passkeys/challenge`. An account has
        at most ten passkeys.
      x-permission: own
      x-audit: policy
      x-change: undone by removeMyPasskey
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasskeyCreate'}
            example: {ticket: dGlja2V0, id: Y3JlZGVudGlhbA, name: tablette de Rosso, client_data: e30, attestation: b2JqZWN0, transports: [internal]}
      responses:
        '201':
          description: Added.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Passkey'}
              example: {id: 3f2a9c0011223344, name: tablette de Rosso, synced: false, created_at: '2026-11-01T08:00:00Z', used_at: '2026-11-23T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/passkeys/challenge:
    post:
      operationId: beginMyPasskey
      tags: [sessions]
      summary: Begin to add a passkey
      description: |
        Needs the password once more: a session that was left open must not be enough to take an
        account over. An account of an identity provider has no password, and must have signed in
        within the last five minutes.
      x-permission: own
      x-audit: login
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasskeyBegin'}
            example: {password: a long secret sentence}
      responses:
        '200':
          description: What the browser needs to make a passkey.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasskeyOffer'}
              example: {ticket: dGlja2V0, challenge: Y2hhbGxlbmdl, domain: vigie.example, user: dXNlcg, login: a.diop, algorithms: [-7, -257], known: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/passkeys/{passkey}:
    delete:
      operationId: removeMyPasskey
      tags: [sessions]
      summary: Remove a passkey from your own account
      description: The passkey stops working. Open sessions continue.
      x-permission: own
      x-audit: policy
      x-change: undone by addMyPasskey
      parameters:
        - {$ref: '#/components/parameters/PasskeyId'}
      responses:
        '204':
          description: Removed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/first-steps:
    get:
      operationId: getFirstSteps
      tags: [accounts]
      summary: Show which setup steps of a new cluster are done
      description: |
        Says whether this node knows of accounts, a list and a first search. The `tasks` of `getCluster` list all that
        is left to set up.
      x-permission: accounts.manage
      x-audit: none
      responses:
        '200':
          description: The steps that are done.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FirstSteps'}
              example: {accounts: true, list: false, search: false}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/users:
    get:
      operationId: listUsers
      tags: [accounts]
      summary: List the accounts
      description: Returns all accounts of people, sorted by login.
      x-permission: accounts.manage
      x-audit: policy
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The accounts.
          headers: &stampHeaders
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            X-Vigie-Node: {$ref: '#/components/headers/Node'}
            X-Vigie-Applied-Index: {$ref: '#/components/headers/AppliedIndex'}
            X-Vigie-State-Hash: {$ref: '#/components/headers/StateHash'}
            X-Vigie-Age-Ms: {$ref: '#/components/headers/AgeMs'}
            X-Vigie-Connected: {$ref: '#/components/headers/Connected'}
            X-Vigie-Partner-Ages: {$ref: '#/components/headers/PartnerAges'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserList'}
              example:
                items:
                  - {id: 0192f0c1-1111-7abc-8def-0123456789ab, login: a.diop, role: officer, disabled: false, must_change: false, post: rosso, created_at: '2026-11-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: createUser
      tags: [accounts]
      summary: Create an account
      description: The first password is set here and, unless `must_change` is false, has to be changed at the first sign-in.
      x-permission: accounts.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by updateUser
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UserCreate'}
            example: {login: a.diop, password: a long secret sentence, role: officer, post: rosso}
      responses:
        '201':
          description: Created.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Location: {$ref: '#/components/headers/Location'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserWritten'}
              example:
                index: 43
                user: {id: 0192f0c1-1111-7abc-8def-0123456789ab, login: a.diop, role: officer, disabled: false, must_change: true, post: rosso, created_at: '2026-11-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/staff-imports:
    post:
      operationId: importStaff
      tags: [accounts]
      summary: Create and change accounts from a staff sheet
      description: |
        Reads a table (xlsx, xls, ods, docx or CSV) with French, English or Portuguese headers: login, name, role, post,
        service, status and renew. Accounts without a row, and values whose cell is empty, stay as they are.
        If a row has a problem, nothing is written.

        Send it with `dry_run` for the plan. Without `dry_run`, one request makes up to 25 changes and returns them with
        their one-time passwords, which are not shown again. Repeat it until `remaining` is 0 or there are `problems`.
      x-permission: accounts.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by updateUser
      x-max-body: 8388608
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StaffSheet'}
            example: {file: bG9naW4scm9sZQptLmZhbGwsb2ZmaWNlcgo=, dry_run: true}
      responses:
        '200':
          description: The problems, the plan, or the changes that were made.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StaffImport'}
              example: {changes: [{line: 2, login: m.fall, role: officer, actions: [create], new_password: true}], problems: [], unchanged: 0, remaining: 1}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/users/{user}:
    patch:
      operationId: updateUser
      tags: [accounts]
      summary: Change an account
      description: |
        Takes a JSON merge patch (RFC 7396) with any of role, post, service, disabled, a new password. Disabling an account or
        setting its password ends its sessions. Your own role, disabled flag and password can't be changed here (409
        `self_change`); `PUT /v1/me/password` asks for the old password.

        If an officer or supervisor works at an edge post, a patch that states the post or a password sends the account to that
        post. Give a new password when you move such a person away from the post, or to a role other than these two, because the
        old password may stop working.

        An administrator who is disabled, or gets another role or service, loses his unused invitations and the API keys that he
        made, also through other keys. Only keys with the roles `officer`, `node` and `partner` go on. `disabled: false` also lets
        in an account that is `unconfirmed`.
      x-permission: accounts.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: previewed
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema: {$ref: '#/components/schemas/UserPatch'}
            example: {role: supervisor}
      responses:
        '200':
          description: Changed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserWritten'}
              example:
                index: 44
                user: {id: 0192f0c1-1111-7abc-8def-0123456789ab, login: a.diop, role: supervisor, disabled: false, must_change: false, created_at: '2026-11-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/users/{user}/lift-stop:
    post:
      operationId: liftStop
      tags: [accounts]
      summary: Lift the browsing ban of an account
      description: |
        An account that has read far more than a day's work is banned from browsing (429
        `budget_spent`). After this request, no node counts the account's earlier activity, even
        after a restart. Its limits do not change. You cannot lift your own ban, not even with an
        API key that you made (409 `self_change`). The incident stays open.
      x-permission: accounts.manage
      x-audit: policy
      x-change: undone by updateUser
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: she reviewed the list at my request}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/users/{user}/passkeys:
    get:
      operationId: listUserPasskeys
      tags: [accounts]
      summary: List the passkeys of an account
      description: Lets an administrator find the passkey of a lost device.
      x-permission: accounts.manage
      x-audit: policy
      parameters:
        - {$ref: '#/components/parameters/UserId'}
      responses:
        '200':
          description: The passkeys.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PasskeyList'}
              example: {items: [{id: 3f2a9c0011223344, name: tablette de Rosso, synced: false, created_at: '2026-11-01T08:00:00Z', used_at: '2026-11-23T08:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/users/{user}/passkeys/{passkey}:
    delete:
      operationId: removeUserPasskey
      tags: [accounts]
      summary: Remove a lost passkey
      description: The passkey stops working, and all sessions of the account end.
      x-permission: accounts.manage
      x-audit: policy
      x-change: undone by addMyPasskey
      parameters:
        - {$ref: '#/components/parameters/UserId'}
        - {$ref: '#/components/parameters/PasskeyId'}
      responses:
        '204':
          description: Removed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/offices:
    get:
      operationId: listOffices
      tags: [accounts]
      summary: List the known posts and services
      description: |
        Returns the names that enabled accounts, live keys, nodes, edge posts and sharing rules use, each once, from this node's
        copy. Names are compared without regard to case, accents, spaces and separators. `services` and `warnings` are empty without
        `accounts.manage`.
      x-permission: statistics.read
      x-audit: none
      responses:
        '200':
          description: The names.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offices'}
              example: {posts: [Diama, Rosso], services: [DPAF, Douanes], warnings: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
  /v1/keys:
    get:
      operationId: listKeys
      tags: [accounts]
      summary: List the API keys
      description: Returns all API keys, without their secrets.
      x-permission: accounts.manage
      x-audit: policy
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - {name: made_by, in: query, description: 'The id of an account or key: lists only the working keys that it made, also through other keys.', schema: {type: string, maxLength: 200}}
      responses:
        '200':
          description: The keys.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyList'}
              example:
                items:
                  - {id: 6f1d9c0a2b3e4d5f, label: kiosk rosso, role: officer, post: rosso, created_at: '2026-11-01T08:00:00Z', revoked: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: createKey
      tags: [accounts]
      summary: Create an API key
      description: |
        The secret is in this answer and nowhere else: only its hash is kept. A
        replayed request (same `Idempotency-Key`) answers without the secret;
        revoke that key and create another if it was lost.
      x-permission: accounts.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by revokeKey
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyCreate'}
            example: {label: kiosk rosso, role: officer, post: rosso}
      responses:
        '201':
          description: Created.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyCreated'}
              example:
                index: 45
                secret: vk_6f1d9c0a2b3e4d5f_q83vEjRWeJASNFZ4kBI0VniQEjRWeJASNFZ4kBI0Vng
                key: {id: 6f1d9c0a2b3e4d5f, label: kiosk rosso, role: officer, post: rosso, created_at: '2026-11-01T08:00:00Z', revoked: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/keys/{key}:
    delete:
      operationId: revokeKey
      tags: [accounts]
      summary: Revoke an API key
      description: |
        The key is refused on every node that has applied the change. Revoking a revoked key changes nothing. Keys that were
        created with this key still work: the header `X-Vigie-Keys-Left` counts them, and `GET /v1/keys?made_by=` lists
        them.
      x-permission: accounts.manage
      x-audit: policy
      x-change: undone by createKey
      parameters:
        - {$ref: '#/components/parameters/KeyId'}
      responses:
        '204':
          description: Revoked.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/match:
    post:
      operationId: match
      tags: [match]
      summary: Search the watchlist with a probe
      description: |
        Give at least one of photos, templates, names, birth, documents, objects or MRZ lines. Birth, sex
        and nationality alone find nobody but add evidence. Purpose and reason are required and audited.
        Photos and templates of the probe stay in memory only, and are deleted after the answer.

        As multipart: one `probe` part (JSON, the same object without `photos`),
        and, in any order, one to four `photo` parts of at most 30 MiB each
        and 32 MiB together with the rest of the form. A part named `live_photo`
        or `document_photo` also says what was photographed. A photo's format is read from its bytes,
        so its part needs neither a file name nor a content type. As JSON the body takes at
        most 8 MiB, in base64 some 6 MiB of photos; `convertPhoto` makes them smaller.

        An officer is not shown candidates whose entries ask for a discreet check. The answer, its size
        and its timing are as if they were not on the list, and the second line is told
        (`/v1/adjudications`).

        The answer is a lead: ranked candidates with the evidence for and against each. It gives no "yes"
        and no degree of certainty; a person decides. An empty list means that nothing met the threshold,
        not that the person is not wanted.

        `outcome` says what to do. For `border_check` and `test`, `candidates` contains only the entries
        whose combined evidence passes one threshold (`decision`). With `need_more`, `candidates` is
        empty, with one exception: it contains the namesakes if the papers are incomplete and the caller
        is an API key, or an account that is not an officer's. For `second_line_check` and
        `investigation`, it contains every entry that a name, a face or a document found, each marked as
        above or below the `threshold`.

        MRZ lines whose check digits are wrong give 422 `mrz_check_digit` with the fields concerned,
        unless `accept_errors` is set; `/v1/mrz` proposes other readings. Country codes are those of ISO
        3166-1 and ICAO Doc 9303; any other code is refused, or ignored if it is in an MRZ.

        An MRZ in a field of `names` is searched as an MRZ. An MRZ that can't be read gives 422
        `mrz_malformed` or `mrz_check_digit`, which then point at `/names/N/full`, `/names/N/surname` or
        `/names/N/given`.
      x-permission: match.run
      x-audit: search
      x-change: harmless
      x-max-body: 8388608
      x-max-multipart: 33554432
      parameters: [{$ref: '#/components/parameters/AcceptEncoding'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MatchRequest'}
            example:
              names: [{full: Mamadu Djallo}]
              birth: {date: '1984-05'}
              nationality: GIN
              purpose: border_check
              reason: primary inspection, lane 3
              limit: 5
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [probe]
              properties:
                probe: {$ref: '#/components/schemas/MatchRequest'}
                photo: &photoParts
                  type: array
                  minItems: 1
                  maxItems: 4
                  items: {type: string, format: binary}
                live_photo: *photoParts
                document_photo: *photoParts
            encoding:
              probe: {contentType: application/json}
              photo: &photoTypes
                contentType: >-
                  image/jpeg, image/png, image/webp, image/jp2, image/tiff, image/bmp, image/gif, image/heic, image/heif, image/avif,
                  application/pdf
              live_photo: *photoTypes
              document_photo: *photoTypes
      responses:
        '200':
          description: The lead.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lead'}
              example: &leadExample
                query_id: 0192f0c1-2222-7abc-8def-0123456789ab
                notice: A lead is not an identification. A person decides.
                outcome: refer
                decision: {target_fpir: 0.01, threshold: 3.0, ruled_out: 2}
                candidates:
                  - rank: 1
                    threshold: above
                    entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    revision: 1
                    status: active
                    category: smuggler
                    action: locate
                    specimen: true
                    names: [{kind: primary, full: Mamadou DIALLO}]
                    births: [{date: '1984-05-17'}]
                    faces: []
                    evidence:
                      - {kind: name, side: for, score: 0.93, llr: 3.1, code: name_same_family, reason: Les noms appartiennent à la même famille d'orthographes.}
                      - {kind: birth, side: for, score: 0.8, llr: 1.2, code: birth_same_month, reason: Même mois de naissance.}
                    prior: -4.0
                    adjustments:
                      - {code: papers_may_be_borrowed, llr: -0.04, reason: "Nom, naissance et numéro viennent d'un même document, qu'une autre personne peut porter : ensemble, ils comptent moins."}
                    log_odds: 0.26
                    band: possible
                    carried_by: [name, birth]
                    contradicted_by: []
                    would_settle:
                      - {code: birth_of_traveller, advice: {fr: Date de naissance complète du voyageur., en: The traveller's full date of birth., pt: Data de nascimento completa do viajante.}}
                cues: []
                operating_point: {target_fpir: 0.01, gallery_size: 50, fmr: 0.0002, threshold: 0.41, low_quality_threshold: 0.45, calibration: v1, cohort: described in the model card}
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 42, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 120, connected: true, entries: 50}
                models: {names: v1}
                stages: [{stage: names, us: 412}]
                faces: []
                truncated: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/match/manifest:
    post:
      operationId: matchManifest
      tags: [match]
      summary: Screen the travellers of a manifest
      description: |
        Reads a carrier's list of passengers or crew and searches every traveller. The format is
        detected from the content: a UN/EDIFACT PAXLST message, or a table (IMO FAL 6 or the
        carrier's own columns, as CSV, xlsx or ods). A file holds at most 8 MiB and 5,000 persons
        (422 `manifest_too_large`); an unreadable file gives 422 `manifest_unreadable`.

        Each traveller is one search as by `/v1/match`: the same rules on budgets, discreet
        checks and what a service sees, an audit event `match` of its own whose `subject` is
        the manifest's `id`, and a `receipt` with candidates. The request itself makes an
        event only when it is refused. Nothing of the file is kept.

        Every person of the file is in the answer, in the file's order. A value that can't be read
        is left out of the search and named in the traveller's `warnings`. A traveller who could not
        be searched has the outcome `not_screened`, which is not `none`. The same outcome is given
        to a traveller whose name, birth or document was only partly read, unless the rest is enough
        for `refer`. That traveller was searched by the rest, has a `query_id`, and may have
        `ask_for` and `candidates`. `need_more` means that the traveller is to be checked at the
        desk.

        With `stream` the answer comes in parts, as events `part` that each hold a `ManifestResult`
        with the next travellers. The answer is complete when `persons` travellers have come.
      x-permission: match.run
      x-audit: search
      x-change: harmless
      x-max-body: 12582912
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ManifestRequest'}
            example: {file: Tm9tO1Byw6lub20KRElBTExPO01hbWFkb3UK, purpose: border_check, reason: 'ferry from Banjul, 14:00'}
      responses:
        '200':
          description: The travellers.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManifestResult'}
              example:
                id: manifest-0192f0c1-7777-7abc-8def-0123456789ab
                format: table
                persons: 1
                notice: A lead is not an identification. A person decides.
                columns: [{header: Nom, field: surname}, {header: Prénom, field: given}]
                warnings: []
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 42, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 120, connected: true, entries: 50}
                travellers:
                  - position: 1
                    line: 2
                    person: {name: Mamadou DIALLO, surname: DIALLO, given: Mamadou}
                    outcome: none
                    query_id: 0192f0c1-2222-7abc-8def-0123456789ab
                    candidates: []
                    warnings: []
            text/event-stream:
              schema: {type: string}
              example: "event: part\ndata: {}\n\n"
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/mrz:
    post:
      operationId: readMrz
      tags: [match]
      summary: Read a machine-readable zone without searching
      description: |
        Decodes the lines from a desk reader. Returns their content, the result of each check digit,
        and advice on any errors. It also proposes up to eight other readings in which all check
        digits are right, with the fewest changes first. Nothing is searched and nothing is kept. No
        reading is chosen automatically: a person compares it with the document and sends its
        `lines` to `match`.

        An MRZ with wrong check digits still gives 200. Lines that are not an MRZ give 422
        `mrz_malformed`.
      x-permission: match.run
      x-audit: read
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MrzReadRequest'}
            example: {lines: ['P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10']}
      responses:
        '200':
          description: What was read.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MrzReading'}
              example:
                consistent: true
                result:
                  format: TD3
                  document_code: P
                  issuer: UTO
                  number: L898902C3
                  surname: ERIKSSON
                  given: ANNA MARIA
                  checks: [{field: document_number, status: ok, pointer: /lines/1, position: 9}]
                proposals: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/mrz/scan:
    post:
      operationId: scanMrz
      tags: [match]
      summary: Read the machine-readable zone in a picture without searching
      description: |
        Takes a photo or a scan of a data page, turned in any direction, and gives the lines, what
        they say, and the portrait cut from the page. Nothing is searched and nothing is kept. To
        search, send `lines` and `other_readings` to `match` as `mrz`, and `portrait` as a photo
        whose `source` is `document`.

        Uncertain characters are listed in `doubts`: a person compares them with the document. A
        picture without a readable zone gives 422 `mrz_not_found`.
      x-permission: match.run
      x-audit: read
      x-change: harmless
      x-max-body: 44040192
      x-max-multipart: 32505856
      parameters: [{$ref: '#/components/parameters/AcceptEncoding'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MrzScanRequest'}
            example: {image: /9j/4AAQSkZJRgABAQ==}
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [photo]
              properties:
                photo: {type: string, format: binary}
            encoding:
              photo: *photoTypes
      responses:
        '200':
          description: What was read.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MrzScan'}
              example:
                lines: ['P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10']
                consistent: true
                result: {format: TD3, number: L898902C3, surname: ERIKSSON, given: ANNA MARIA, checks: []}
                warnings: []
                doubts: []
                other_readings: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/photos/convert:
    post:
      operationId: convertPhoto
      tags: [faces]
      summary: Turn a photo of any accepted format into a small JPEG
      description: |
        Helps a client that can't show or shrink a file itself, such as HEIC, TIFF or a PDF's
        scanned page. The JPEG is upright, has no metadata, and is at most 1280 pixels wide or high.
        No face is looked for, nothing is searched and nothing is kept, so there is no audit event.
        A photo has at most 30 MiB, in either form.
      x-permission: match.run
      x-audit: none
      x-change: harmless
      x-max-body: 44040192
      x-max-multipart: 32505856
      parameters: [{$ref: '#/components/parameters/AcceptEncoding'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PhotoFile'}
            example: {image: /9j/4AAQSkZJRgABAQ==}
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [photo]
              properties:
                photo: {type: string, format: binary}
            encoding:
              photo: *photoTypes
      responses:
        '200':
          description: The JPEG.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PhotoFile'}
              example: {image: /9j/4AAQSkZJRgABAQ==}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/chip:
    post:
      operationId: readChip
      tags: [match]
      summary: Read the data groups of a document's chip without searching
      description: |
        Gives the machine-readable zone of DG1 and the portrait of DG2. Nothing is searched and
        nothing is kept; `match` takes the same files as `chip`. The chip's signature is not
        verified. A file that does not contain the stated data group gives 422 `chip_malformed`.
      x-permission: match.run
      x-audit: read
      x-change: harmless
      x-max-body: 2097152
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChipInput'}
            example: {dg1: YVtfH1hQPFVUT0VSSUtTU09OPDxBTk5BPE1BUklBPDw8PDw8PDw8PDw8PDw8PDw8PEw4OTg5MDJDMzZVVE83NDA4MTIyRjEyMDQxNTlaRTE4NDIyNkI8PDw8PDEw}
      responses:
        '200':
          description: What was read.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChipReading'}
              example:
                lines: ['P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10']
                result: {format: TD3, number: L898902C3, surname: ERIKSSON, given: ANNA MARIA, checks: []}
                chip:
                  signature_verified: false
                  advice: {fr: 'La signature de la puce n’est pas vérifiée.', en: 'The chip’s signature is not verified.', pt: 'A assinatura do chip não é verificada.'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries:
    get:
      operationId: listEntries
      tags: [entries]
      summary: List entries
      description: |
        Returns the entries in the order of their ids, page by page. `POST /v1/entries/search` finds
        them by name or by what is written in them. With `sort`, the answer has the `total`.

        With `since`, the answer has `changes` instead of items: what has become of your service's own
        entries, and the hits on them. This needs the right to write entries, and takes no filter.
      x-permission: entries.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: status
          in: query
          description: Only entries that have this status now.
          schema: {$ref: '#/components/schemas/EntryStatus'}
        - name: category
          in: query
          description: Only entries of this category.
          schema: {$ref: '#/components/schemas/Category'}
        - name: source
          in: query
          description: Only this service's own entries that were imported from a list of this format and are not withdrawn.
          schema: {type: string, enum: [un, ftm, nist]}
        - name: indistinct
          in: query
          description: |
            Only entries whose person could pass with a new passport and no question: `alerts` is `with_document` or `never`,
            or would be if two administrators had not made the entry raise leads on its name alone.
          schema: {type: boolean}
        - name: displaced
          in: query
          description: Only own entries that would raise leads more readily without partners' entries and public lists.
          schema: {type: boolean}
        - name: ending_within
          in: query
          description: |
            Only active and suspended entries of this cluster's own that end within so many days. Owners look at theirs
            122 days (four months) and 30 days ahead; `deadlines` in `GET /v1/cluster` counts them. 0 stands for no bound.
          schema: {type: integer, minimum: 0, maximum: 3660}
        - name: review_within
          in: query
          description: The same by the date of review; with 1, also those that should have been reviewed before.
          schema: {type: integer, minimum: 0, maximum: 3660}
        - {name: case, in: query, description: 'Only the entries of this case.', schema: {$ref: '#/components/schemas/CaseFilter'}}
        - {name: batch, in: query, description: 'Only the entries that this batch has written.', schema: {$ref: '#/components/schemas/BatchId'}}
        - name: own
          in: query
          description: Only your service's entries, and ended ones only if `status` asks for them. With `sort`, `total` counts an export.
          schema: {type: boolean}
        - {name: origin, in: query, description: 'Only the entries of this country. Pages go by `offset`.', schema: {$ref: '#/components/schemas/Country'}}
        - name: per_person
          in: query
          description: >-
            `limit`, `offset` and `total` count persons. A person stands where his first entry would, and his other entries that pass
            the filters follow it, with the same `person_id`. An entry that is `listed_again` is left out.
          schema: {type: boolean}
        - {name: sort, in: query, description: 'The order of the entries.', schema: {$ref: '#/components/schemas/EntrySort'}}
        - {$ref: '#/components/parameters/Offset'}
        - name: since
          in: query
          description: |
            `start`, or the `cursor` of the last `changes`. The answer is 410 `cursor_expired` if the node cannot tell all
            that has happened since: begin at `start` again.
          schema: {type: string, maxLength: 1024}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntryList'}
              example:
                items:
                  - id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    category: smuggler
                    action: locate
                    status: active
                    revision: 1
                    names: [{kind: primary, full: Mamadou DIALLO}]
                    births: [{date: '1984-05-17'}]
                    faces: 1
                    specimen: true
                    review_by: '2027-11-23T00:00:00Z'
                    expires_at: '2028-11-23T00:00:00Z'
                    updated_at: '2026-11-23T10:00:00Z'
                next: eyJ2IjoxfQ
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: createEntry
      tags: [entries]
      summary: Create an entry
      description: |
        The entry belongs to this cluster's origin. Faces may be included as photos (base64) or as
        templates; larger photos are better added one by one with `POST /v1/entries/{entry}/faces`.
        Send an `Idempotency-Key`, so that a retry can't enrol a person twice.
      x-permission: entries.write
      x-audit: write
      x-change: undone by withdrawEntry
      x-max-body: 8388608
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/KeepPictures'}
        - {$ref: '#/components/parameters/RefuseConflicts'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EntryInput'}
            example: &entryInputExample
              category: smuggler
              action: locate
              status: active
              names: [{kind: primary, full: Mamadou DIALLO}]
              births: [{date: '1984-05-17', place: Labé}]
              sex: M
              nationalities: [GIN]
              documents: [{type: passport, number: O00012345, issuer: GIN, status: valid}]
              facts: Convicted in 2024.
              legal_basis: arrest warrant 12/2026
              offence: smuggling of migrants
              case_reference: DKR-2026-0012
              issued: '2026-11-23T00:00:00Z'
              review_by: '2027-11-23T00:00:00Z'
              expires_at: '2028-11-23T00:00:00Z'
              specimen: true
      responses:
        '201': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/thumbnails:
    post:
      operationId: listThumbnails
      tags: [entries]
      summary: Read small photos for a list of entries
      description: |
        Returns the first photo of each entry, at most 96 pixels on its long side, from this node's
        copy of the list. One audit event names the entries. An entry is left out if this node has
        no photo of it, if the caller's service may not see its photos, or if it belongs to a
        partner. A partner's photos are fetched only when somebody opens the entry.
      x-permission: photos.read
      x-audit: read
      x-change: harmless
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ThumbnailRequest'}
            example: {entries: [SEN-0192f0c1-3333-7abc-8def-0123456789ab]}
      responses:
        '200':
          description: The small photos.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ThumbnailList'}
              example: {items: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, image: /9j/4AAQ}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/search:
    post:
      operationId: searchEntries
      tags: [entries]
      summary: Search entries by name or by text
      description: |
        With `q`, returns the entries with the most similar names. With `text`, returns the entries
        of any status that contain the words. Without `sort` the best results come first. This is a
        search for a person, so purpose and reason are required and audited. The query is in the
        body, so that proxies do not log it. Use this operation to find entries to read or edit, and
        `POST /v1/match` to weigh evidence.

        All words of `text` must be found, in any field and with a wrong letter or two; words with
        digits must match exactly. `"some words"` finds a phrase, `word*` finds a prefix,
        `field:word` searches one field, and `-word` excludes a word. The fields are `name`, `case`,
        `offence`, `basis`, `facts`, `assessment`, `document`, `nationality`, `birth`, `category`,
        `authority`, `caveat`, `parent`, `marks`, `warning`, `contact`, `object`, `withdrawn`, `id`, `action`
        and `status`; the last two are searched only when they are named. Case, accents and
        punctuation don't matter. A query has at most 16 words or phrases. An asterisk can only end
        a prefix that has at least three letters and matches at most 1,000 words.

        The first search by text after a node's start builds its text index, and waits while that advances.
        After 50 seconds without progress, which `GET /v1/cluster` shows, the answer is `text_index_building`. `text_index`
        in the answer is the raft index that the search saw: at least `min_index`, and all that was
        committed before unless `consistency` is `local`. Even then a search by text waits for the
        entries that this node stores, as after a large import.
      x-permission: entries.read
      x-audit: search
      x-change: harmless
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EntrySearch'}
            example: {text: 'faux passeport Gao -status:withdrawn', purpose: investigation, reason: 'review of case DKR-2026-0012', limit: 20}
      responses:
        '200':
          description: One page of what was found, and the `total`.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntryList'}
              example:
                items:
                  - id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    category: smuggler
                    action: locate
                    status: active
                    revision: 1
                    names: [{kind: primary, full: Mamadou DIALLO}]
                    births: [{date: '1984-05-17'}]
                    faces: 1
                    specimen: true
                    review_by: '2027-11-23T00:00:00Z'
                    expires_at: '2028-11-23T00:00:00Z'
                    updated_at: '2026-11-23T10:00:00Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}:
    get:
      operationId: getEntry
      tags: [entries]
      summary: Read an entry
      description: Returns the whole entry without templates. The `ETag` is the revision to send in `If-Match`.
      x-permission: entries.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The entry.
          headers:
            <<: *stampHeaders
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Entry'}
              example:
                id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                origin: {country: SEN, authority: Direction nationale}
                category: smuggler
                action: locate
                status: active
                revision: 1
                names: [{kind: primary, full: Mamadou DIALLO}]
                faces: []
                legal_basis: arrest warrant 12/2026
                offence: smuggling of migrants
                case_reference: DKR-2026-0012
                issued: '2026-11-23T00:00:00Z'
                review_by: '2027-11-23T00:00:00Z'
                expires_at: '2028-11-23T00:00:00Z'
                specimen: true
                created_at: '2026-11-23T10:00:00Z'
                updated_at: '2026-11-23T10:00:00Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    put:
      operationId: replaceEntry
      tags: [entries]
      summary: Replace an entry
      description: Everything that the body leaves out is cleared, except the faces, which have their own operations. Needs `If-Match`.
      x-permission: entries.write
      x-audit: write
      x-change: undone by replaceEntry
      x-max-body: 262144
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/RefuseConflicts'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EntryInput'}
            example: *entryInputExample
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    patch:
      operationId: updateEntry
      tags: [entries]
      summary: Change an entry
      description: |
        Takes a JSON merge patch (RFC 7396) on the fields of `EntryInput`; null clears a field, a list is
        replaced as a whole. Needs `If-Match`. Faces have their own operations.
      x-permission: entries.write
      x-audit: write
      x-change: undone by updateEntry
      x-max-body: 262144
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/RefuseConflicts'}
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema: {$ref: '#/components/schemas/EntryPatch'}
            example: {status: suspended}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/changes:
    get:
      operationId: listEntryChanges
      tags: [entries]
      summary: List the changes of an entry
      description: |
        Returns who changed the entry, when and why, with the old and new values. The newest change
        comes first. The history is the same on every node, and covers only this country's entries;
        a partner keeps its own history. It is erased with the entry. It keeps only the ids of
        photos, so a removed photo cannot be read.
      x-permission: entries.write
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntryChangeList'}
              example:
                items:
                  - revision: 2
                    operation: patch
                    at: '2026-11-24T09:30:00Z'
                    by: 0192f0c1-5555-7abc-8def-0123456789ab
                    reason: the warrant was corrected
                    fields: [{field: legal_basis, before: arrest warrant 12/2026, after: arrest warrant 21/2026}]
                  - {revision: 1, operation: create, at: '2026-11-23T10:00:00Z', by: 0192f0c1-5555-7abc-8def-0123456789ab, fields: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/case:
    get:
      operationId: getCase
      tags: [entries]
      summary: Read what has become of a listed person or a reported document
      description: |
        Returns the person's warrants, each stop of him once, here or as partners have reported it, his clearances and what his
        owner has to do. `entry` is any of his warrants, or the id of a reported document. The answer is cut to the caller's service.
        An auditor gets no name. Only a confirmed traveller has an identity in it, and only for a person who is signed in.
      x-permission: cases.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PersonCase'}
              example:
                person_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                warrants: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, action: locate}]
                stops:
                  - id: MLI-0192f0c1-6666-8abc-8def-0123456789ab
                    entry_ids: [SEN-0192f0c1-3333-7abc-8def-0123456789ab]
                    country: MLI
                    post: diboli
                    since: '2026-12-23T10:00:00Z'
                    at: '2026-12-23T10:20:00Z'
                    outcome: seen
                    title: {fr: 'Vu, et laissé libre', en: 'Seen, and left free', pt: 'Visto, e deixado em liberdade'}
                clearances: []
                tasks: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/holders:
    get:
      operationId: listEntryHolders
      tags: [entries]
      summary: List the partners and edge posts that still store an entry
      description: |
        For each current partner that received the entry, returns what was last sent and whether the
        partner has confirmed it. After a withdrawal or an erasure, `may_hold` means that the partner has
        not yet confirmed deleting its copy. It was told to delete the copy, or will be told at its next
        contact. A partner signs a confirmation every ten minutes (`signed_at`). In between, it confirms
        without a signature to the node that it contacts, so that node may know more than the others. A
        partner that has confirmed a deletion leaves this list some months later. A removed partner is
        listed until it has confirmed. One that was forgotten is not listed, and may still have its copy.
      x-permission: entries.write
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EntryHolderList'}
              example: {items: [{partner: MLI, state: deleted, revision: 3, told_at: '2026-12-23T10:00:00Z', signed_at: '2026-12-23T10:07:00Z'}, {partner: GMB, state: may_hold, revision: 3, told_at: '2026-12-23T10:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/impact:
    post:
      operationId: entryImpact
      tags: [entries]
      summary: Estimate an entry's false leads, and find similar entries
      description: |
        Shows the effect that an entry would have on searches, and changes nothing. Use it while the
        entry is a draft.

        The answer estimates how many false leads a day the entry's faces will raise. It assumes the
        threshold of a gallery that includes the entry, and `travellers_per_day` searches with one
        photo each. The estimate starts from the false match rate of the calibration's worst group.
        For each face, it adjusts that rate by how widely strangers' scores spread, compared with a
        typical face. It cannot know who really resembles this person, and high scores are more
        frequent in reality. Photos that a search averages are counted separately, which overstates
        their effect.

        If this node has a population of volunteers (`match.population`), the entry is also compared
        with each volunteer, as in a search. `population` counts the resulting leads per group, with
        95 % intervals, and gives the population's digest, date and size. The audit event names the
        digest.

        The answer also lists the active entries that a search with all of this entry's data finds:
        look-alikes, and the same person listed twice (`duplicates`, the entries in the strong
        band).

        Purpose and reason are required, and the request is audited like a search.
      x-permission: entries.write
      x-audit: search
      x-change: harmless
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ImpactRequest'}
            example: {purpose: investigation, reason: 'before activating case DKR-2026-0012'}
      responses:
        '200':
          description: What is to be expected.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Impact'}
              example:
                query_id: 0192f0c1-2222-7abc-8def-0123456789ab
                notice: A lead is not an identification. A person decides.
                entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                revision: 1
                status: draft
                faces: [{face_id: 0192f0c1-4444-7abc-8def-0123456789ab, comparable: true, fmr: 0.0000024, typical_fmr: 0.000002}]
                operating_point: {target_fpir: 0.01, gallery_size: 5000, fmr: 0.000002, threshold: 0.61, low_quality_threshold: 0.65, calibration: v1, cohort: described in the model card}
                travellers_per_day: 1000
                alerts_per_day: 0.0024
                typical_alerts_per_day: 0.002
                population:
                  state: replayed
                  detail: Counts are of the people held, each once, however many photos; a group says nothing of travellers unlike it.
                  digest: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                  created_at: '2026-05-04T10:00:00Z'
                  model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2
                  basis: consent forms of May 2026
                  groups: [{name: dakar staff, persons: 400, photos: 400, shown: 0, may_be_this_person: 0, rate: 0, rate_low: 0, rate_high: 0.0092, alerts_per_day: 0, alerts_per_day_low: 0, alerts_per_day_high: 9.2}]
                  all: {name: all, persons: 400, photos: 400, shown: 0, may_be_this_person: 0, rate: 0, rate_low: 0, rate_high: 0.0092, alerts_per_day: 0, alerts_per_day_low: 0, alerts_per_day_high: 9.2}
                alike: []
                duplicates: []
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 97, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 120, connected: true, entries: 50}
                models: {calibration: v1}
                truncated: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/alert-override:
    post:
      operationId: decideAlertOverride
      tags: [entries]
      summary: Let an entry raise leads on a common name alone
      description: |
        A common name without a full date of birth, a photo or a document raises no lead at a border
        check. One administrator may `propose` an override of this rule, and another administrator
        may `approve` it (403 `same_person`); any administrator of the owner may `withdraw` a
        proposal or an override. Each step needs an account, not an API key (403 `people_only`), and
        is a change in the entry's history.

        Look at `name_alerts_per_day` of `POST /v1/entries/{entry}/impact` first, and send the
        revision that it was about as `If-Match`; only `withdraw` needs no revision. The node
        computes the figure again, and keeps it with the override and in the audit event.

        The override ends when the entry's names change. Other changes do not affect it. It applies
        at edge posts too, but not in partner countries.
      x-permission: entries.decide
      x-audit: write
      x-change: undone by decideAlertOverride
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AlertOverrideInput'}
            example: {step: propose, reason: expected at Rosso this week; nothing more is known of him}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/relist:
    post:
      operationId: relistEntry
      tags: [entries]
      summary: Put a person back on the list after the entry has ended
      description: |
        Makes a new, active entry with the identity, photos, case and list of an entry that was withdrawn or has expired. The ended
        entry and its records stay as they are; clearances and `alert_override` are not copied. The answer names the new entry. The
        status is 409 for an entry that has not ended, or was listed again before.

        For a merged entry it takes the merge back instead. The entry returns under its own id with its records, and the other entry
        loses what this one brought.
      x-permission: entries.write
      x-audit: write
      x-change: undone by withdrawEntry
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RelistInput'}
            example: {reason: the prisoner was another man}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/merge:
    post:
      operationId: mergeEntry
      tags: [entries]
      summary: Merge a duplicate into another entry
      description: |
        The entry `into` gains this entry's names, births, documents, faces, objects, warnings, caveats and texts, and the later end
        date. It takes this entry's source if it has none. Open referrals and hits move to that entry; clearances do not. This entry
        ends as `merged`, which `relistEntry` takes back. The answer names the entry that stays.

        Both entries must have the same owner, `into` must be in force, and this entry must not have ended (else 409). Where sex,
        parents, action, category or `releasable_to` differ, the answer is 422: make them agree first.
      x-permission: entries.write
      x-audit: write
      x-change: undone by relistEntry
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/RefuseConflicts'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MergeInput'}
            example: {into: SEN-0192f0c1-4444-7abc-8def-0123456789ab, reason: entered twice}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/withdraw:
    post:
      operationId: withdrawEntry
      tags: [entries]
      summary: Withdraw an entry, or correct how it ended
      description: |
        The entry stops matching at once on every node that has applied the change. It stays withdrawn. `If-Match` is optional here,
        since a withdrawal must not fail because somebody corrected a spelling.

        Ask `GET /v1/stops` first who is held on the entry, and give the `kind`. Without a kind, a post that holds somebody is told
        to call the owner. A duplicate is merged, not withdrawn.

        On an entry that has ended, a request with a `kind` corrects kind and reason, and posts and partners follow. The answer is
        409 if the request changes neither, or if the entry was merged. `relistEntry` makes the person wanted again.
      x-permission: entries.write
      x-audit: write
      x-change: undone by relistEntry
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {kind: lifted, reason: warrant lifted by the court}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/provisional:
    get:
      operationId: listProvisional
      tags: [provisional]
      summary: List this node's provisional entries
      description: |
        Returns at most 200 entries, the oldest first. A person must accept or discard each entry
        once the node has a quorum again.
      x-permission: entries.read
      x-audit: read
      responses:
        '200':
          description: All of them.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProvisionalList'}
              example: {items: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

    post:
      operationId: createProvisional
      tags: [provisional]
      summary: Add a provisional entry on this node only
      description: |
        Use this operation when a post is cut off and must watch for a person now. Only this node
        finds the entry, for 72 hours at most. The stamp of every answer counts such entries
        (`provisional`). The entry joins the cluster's list only when an administrator accepts it.
        While the node has a quorum, the answer is 409 `still_connected`: create an ordinary entry
        instead.
      x-permission: provisional.write
      x-audit: write
      x-change: undone by discardProvisional
      x-max-body: 8388608
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/KeepPictures'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EntryInput'}
            example: *entryInputExample
      responses:
        '201':
          description: Durable on this node.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProvisionalEntry'}
              example:
                entry: {id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, origin: {country: SEN, authority: DPAF}, category: smuggler, action: locate, status: active, revision: 0, names: [{kind: primary, full: Mamadou DIALLO}], faces: [], legal_basis: arrest warrant 12/2026, offence: smuggling of migrants, case_reference: DKR-2026-0012, issued: '2026-11-23T00:00:00Z', review_by: '2027-11-23T00:00:00Z', expires_at: '2028-11-23T00:00:00Z', created_at: '2026-11-23T10:00:00Z', updated_at: '2026-11-23T10:00:00Z', specimen: true}
                written_by: 0192f0c1-1111-7abc-8def-0123456789ab
                written_at: '2026-11-23T10:00:00Z'
                ends_at: '2026-11-26T10:00:00Z'
                matches: true
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/provisional/{entry}/accept:
    post:
      operationId: acceptProvisional
      tags: [provisional]
      summary: Add a provisional entry to the list of all nodes
      description: |
        All nodes get the entry unchanged, with the same id. If you repeat the request after a lost
        answer, it returns the existing entry (`replayed`), or 404.
      x-permission: entries.write
      x-audit: write
      x-change: undone by withdrawEntry
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
      responses:
        '201': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/provisional/{entry}/discard:
    post:
      operationId: discardProvisional
      tags: [provisional]
      summary: Discard a provisional entry
      description: |
        The entry stops matching at once and is erased from this node, except for its photos. The reason
        goes into the audit log. The entry's author or an administrator may discard it.
      x-permission: provisional.write
      x-audit: write
      x-change: undone by createProvisional
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: the person was found}
      responses:
        '204':
          description: Dropped.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/faces:
    post:
      operationId: addFace
      tags: [faces]
      summary: Add a face to an entry
      description: |
        Takes a photo (multipart part `photo`, or base64 in JSON), or a template that was computed
        elsewhere with the model that this cluster runs. The photo must show exactly one usable
        face, or `face` must pick one by its box. The photo is stored upright, without metadata, at
        most 1280 pixels wide or high. A photo has at most 30 MiB, in either form. A photo or
        template that the entry has already is refused (409 `duplicate_face`). The face is enrolled
        once a majority of the voters stores the photo. If too few voters can be reached, the answer
        is 503 `file_not_taken` and the entry does not change.
      x-permission: entries.write
      x-audit: write
      x-change: undone by removeFace
      x-max-body: 44040192
      x-max-multipart: 32505856
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/KeepPictures'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FaceInput'}
            example: {photo: {image: /9j/4AAQSkZJRgABAQ==}}
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [photo]
              properties:
                photo: {type: string, format: binary}
                face: {$ref: '#/components/schemas/Box'}
            encoding:
              photo: *photoTypes
              face: {contentType: application/json}
      responses:
        '201':
          description: Added.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FaceWritten'}
              example:
                id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                revision: 2
                index: 46
                replayed: false
                face: {id: 0192f0c1-4444-7abc-8def-0123456789ab, model: dlib-resnet-v1, has_photo: true, quality: {inter_eye_px: 81.5, sharpness: 210.4, dark: 0.01, bright: 0.02}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/faces/quality:
    post:
      operationId: judgePhoto
      tags: [faces]
      summary: Check the quality of a photo without searching
      description: |
        Says whether a photo would be accepted as a probe or, with `use`, as a reference. It also
        returns the measurements and what to improve first. Use it while a photo is taken, and
        before an entry is made. Nothing is searched, no template is made, and nothing of the photo
        is kept. The answer does not depend on the list, so there is no audit event: a console asks
        about once a second while its camera is open. A request without permission is audited as
        usual. A photo without a usable face gives 200 with `accepted` false. A file that is not a
        photo gives an error.
      x-permission: match.run
      x-audit: none
      x-change: harmless
      x-max-body: 44040192
      x-max-multipart: 32505856
      parameters:
        - name: use
          in: query
          description: What the photo is for.
          schema: {$ref: '#/components/schemas/PhotoUse'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QualityRequest'}
            example: {photo: {image: /9j/4AAQSkZJRgABAQ==}}
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [photo]
              properties:
                photo: {type: string, format: binary}
                face: {$ref: '#/components/schemas/Box'}
            encoding:
              photo: *photoTypes
              face: {contentType: application/json}
      responses:
        '200':
          description: The verdict.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PhotoVerdict'}
              example:
                accepted: false
                code: face_too_small
                use: probe
                detail: 'The eyes are 11.4 px apart and need 16: come closer, or send the photo at its full resolution.'
                advice: {fr: 'Approchez : le visage est trop petit.', en: 'Come closer: the face is too small.', pt: 'Aproxime-se: o rosto está pequeno demais.'}
                measured: {component: inter_eye_distance, value: 11.4, limit: 16}
                box: {left: 40, top: 52, right: 76, bottom: 88}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/faces/check:
    get:
      operationId: checkFaces
      tags: [faces]
      summary: Find stored photos that were enrolled upside down
      description: |
        Encodes the stored photos of the entries of the caller's service that have not ended, and lists the
        photos that do not match their stored template. Nothing is changed. A page takes about five seconds
        and may be empty: continue until there is no `next`. Searches have priority. An edge post refuses (403
        `at_home`).
      x-permission: entries.write
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: One page.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FaceCheck'}
              example: {checked: 21, no_photo: 0, items: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, face_id: 0192f0c1-4444-7abc-8def-0123456789ab, problem: upside_down}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/faces/reencoding:
    post:
      operationId: requestReencoding
      tags: [faces]
      summary: Re-encode every photo that this node's second encoder has not seen
      description: |
        A node automatically re-encodes the photos that were enrolled without a second encoder. After
        this request, it also retries photos that failed or were missing, and replaces the values of
        any other second encoder. The request also starts an encoder that is for evaluation only.
        Restarting the node cancels the request. `GET /v1/cluster` shows the progress. A node without a
        second encoder answers 409 `no_second_encoder`.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: the encoder was changed}
      responses:
        '202':
          description: Begun.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reencoding'}
              example: {state: working, total: 1000, done: 400, pending: 597, no_photo: 2, missing: 0, failed: 1, other_encoder: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/faces/{face}/repair:
    post:
      operationId: repairFace
      tags: [faces]
      summary: Repair a photo that was enrolled upside down
      description: |
        Turns the photo upright and replaces this face with a new face. The change appears in the entry's
        history. A photo that is not upside down is refused (409 `not_repairable`). After the repair, the old
        face's id gives 404.
      x-permission: entries.write
      x-audit: write
      x-change: undone by addFace
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/FaceId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: enrolled upside down}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FaceWritten'}
              example:
                id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                revision: 2
                index: 46
                replayed: false
                face: {id: 0192f0c1-4444-7abc-8def-0123456789ab, model: dlib-resnet-v1, has_photo: true, quality: {inter_eye_px: 81.5, sharpness: 210.4, dark: 0.01, bright: 0.02}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/faces/{face}:
    delete:
      operationId: removeFace
      tags: [faces]
      summary: Remove a face from an entry
      description: Removes the template and the photo from the entry. Needs `If-Match`.
      x-permission: entries.write
      x-audit: write
      x-change: undone by addFace
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/FaceId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200': {$ref: '#/components/responses/EntryWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/entries/{entry}/faces/{face}/photo:
    get:
      operationId: getFacePhoto
      tags: [faces]
      summary: Read an enrolled photo
      description: |
        Returns the stored photo. Each read is audited. The answer is 404 `photo_absent` if only a template was enrolled, and 503 while
        the photo has not reached this node.

        An officer can read only the photos of the candidates of their own lead, to compare them with the traveller. Send that lead's
        `receipt`, which is valid for 15 minutes. An officer gets 403 without the receipt, for any other entry, or with an API key.
      x-permission: match.run
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/FaceId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - name: receipt
          in: query
          description: The `receipt` of the lead that shows the entry, for an officer.
          schema: {type: string, maxLength: 20000}
      responses:
        '200':
          description: The photo.
          headers: *stampHeaders
          content:
            image/jpeg:
              schema: {type: string, format: binary}
              example: (JPEG bytes)
            application/octet-stream:
              schema: {type: string, format: binary, description: 'The same JPEG, for generators that know no image types.'}
              example: (JPEG bytes)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/documents:
    get:
      operationId: listReports
      tags: [documents]
      summary: List reported documents
      description: |
        Returns the documents that are reported lost, stolen, revoked or forged, in the order of
        their ids, page by page. A report has no field for a person. `POST /v1/match` looks a number
        up.
      x-permission: documents.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: status
          in: query
          description: Only reports of this status.
          schema: {$ref: '#/components/schemas/ReportStatus'}
        - name: issuer
          in: query
          description: Only documents of this issuer.
          schema: {$ref: '#/components/schemas/Country'}
        - name: sort
          in: query
          description: The order; a minus sign reverses it. A sorted list has the `total`, and a search finds a number or a reference.
          schema: {type: string, pattern: '^-?(number|reported|reference|keep_until)$'}
        - {$ref: '#/components/parameters/Offset'}
        - {$ref: '#/components/parameters/Search'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReportList'}
              example: {items: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: createReport
      tags: [documents]
      summary: Report a document
      description: |
        The report belongs to this cluster's origin. With `number_to` it stands for a range of up to
        1,000,000 numbers, such as a box of blank documents: both numbers have the same length and
        differ only in the digits at their end.
      x-permission: documents.write
      x-audit: write
      x-change: undone by withdrawReport
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReportInput'}
            example: &reportInputExample
              type: passport
              number: A00123456
              issuer: SEN
              status: stolen
              reported: '2026-03-01'
              expiry: '2030-05-01'
              reference: PV 12/2026
              keep_until: '2031-01-01T00:00:00Z'
              specimen: true
      responses:
        '201': {$ref: '#/components/responses/ReportWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/documents/{report}:
    get:
      operationId: getReport
      tags: [documents]
      summary: Read a reported document
      description: Returns the report. The `ETag` is the revision to send in `If-Match`.
      x-permission: documents.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/ReportId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The report.
          headers:
            <<: *stampHeaders
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Report'}
              example:
                id: SEN-0192f0c1-5555-7abc-8def-0123456789ab
                origin: {country: SEN, authority: Direction nationale}
                revision: 1
                counts: true
                type: passport
                number: A00123456
                issuer: SEN
                status: stolen
                reported: '2026-03-01'
                reference: PV 12/2026
                keep_until: '2031-01-01T00:00:00Z'
                specimen: true
                withdrawn: false
                created_at: '2026-11-23T10:00:00Z'
                updated_at: '2026-11-23T10:00:00Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    put:
      operationId: replaceReport
      tags: [documents]
      summary: Replace a reported document
      description: Everything that the body leaves out is cleared. Needs `If-Match`.
      x-permission: documents.write
      x-audit: write
      x-change: undone by replaceReport
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/ReportId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReportInput'}
            example: *reportInputExample
      responses:
        '200': {$ref: '#/components/responses/ReportWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/documents/{report}/withdraw:
    post:
      operationId: withdrawReport
      tags: [documents]
      summary: Withdraw a reported document
      description: |
        The report stops matching at once on every node that has applied the change, but stays stored.
        Withdrawal is final. `If-Match` is optional here.
      x-permission: documents.write
      x-audit: write
      x-change: undone by createReport
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/ReportId'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: found again by its holder}
      responses:
        '200': {$ref: '#/components/responses/ReportWritten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/documents/imports/{batch}:
    post:
      operationId: importReports
      tags: [documents]
      summary: Write up to 500 reported documents of a batch
      description: |
        Each line is handled separately: a line that breaks a rule is rejected and the others are
        written. A line updates the report with its `id`, or else the service's report of that document, and
        the result has that report's id. It changes only what differs from the last line, so it can be sent again.
        It takes nothing from a report that was made by hand. A document whose report a person has withdrawn
        is rejected with `report_withdrawn`, also for five years after its erasure. `dry_run=true` checks
        everything and writes nothing. The batch can be undone as a whole; its name may also be that
        of a batch of entries.
      x-permission: documents.write
      x-audit: write
      x-change: undone by undoReports
      x-max-body: 1048576
      x-max-values: 16384
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - name: dry_run
          in: query
          description: Check only.
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReportImportRequest'}
            example:
              label: list of 2026-11-23
              lines:
                - line: 2
                  report: *reportInputExample
      responses:
        '200':
          description: What became of each line.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
              example: {batch: blanks-2026, dry_run: false, index: 47, created: 1, replaced: 0, unchanged: 0, rejected: 0, results: [{line: 2, outcome: created, id: SEN-0192f0c1-5555-7abc-8def-0123456789ab, revision: 1}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/documents/imports/{batch}/undo:
    post:
      operationId: undoReports
      tags: [documents]
      summary: Undo a batch of reported documents
      description: Withdraws the reports that the batch created and puts back the earlier version of those that it changed, except where they were changed since (`kept`).
      x-permission: documents.write
      x-audit: write
      x-change: previewed
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: wrong file}
      responses:
        '200':
          description: Undone.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UndoReport'}
              example: {batch: blanks-2026, index: 48, undone: 1, kept: 0, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/exports:
    post:
      operationId: exportList
      tags: [entries]
      summary: Export the list
      description: |
        Returns the entries of the caller's own service as one file, which `POST /v1/imports/read` reads back. Withdrawn
        and expired entries are left out unless `status` asks for them. With `photos` the file is a ZIP archive.

        Before the first byte the export is audited, and announced in `exports` of `GET /v1/cluster` on every node. So a
        node without a majority refuses it, and so does an edge post. The file is streamed: if the export fails on the
        way, the node breaks the connection, and the caller must discard what has arrived.
      x-permission: entries.export
      x-fresh-proof: true
      x-audit: export
      x-change: harmless
      x-max-body: 65536
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ListExport'}
            example: {format: xlsx, reason: yearly review, status: active}
      responses:
        '200':
          description: The file.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            X-Vigie-Entries:
              description: How many entries fitted the filters when the export began.
              schema: {type: integer}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (a file)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
  /v1/imports/read:
    post:
      operationId: readList
      tags: [imports]
      summary: Read a list file without importing it
      description: |
        Reads a list of wanted persons or of reported documents as `vigie import file` and
        `vigie document import` do. The format is detected from the content: xlsx, xls, ods, docx, CSV or
        text in UTF-8, Windows-1252 or UTF-16 with a byte order mark, JSON lines, the UN's consolidated list
        (XML), FollowTheMoney, or ANSI/NIST-ITL. The file has at most 32 MiB and 200,000 rows
        (413 `list_too_large`); an unreadable file gives 422 `list_unreadable`.

        Nothing is written or kept. Send the `lines` to `/v1/imports/{batch}/entries` or
        `/v1/documents/imports/{batch}`, first with `dry_run`. With a `question` there are no lines:
        answer it and send the file again. `holds` are questions about some lines only, which stay pending
        until you answer.
      x-permission: imports.write
      x-audit: read
      x-change: harmless
      x-max-body: 50331648
      x-max-values: 524288
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ListRequest'}
            example: {file: Tm9tO1Byw6lub20KRElBTExPO01hbWFkb3UK, set: {category: smuggler, action: locate}}
      responses:
        '200':
          description: How the file was read, and its lines.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ListReading'}
              example:
                format: csv
                columns: [{column: 1, header: Nom, field: surname}, {column: 2, header: Prénom, field: given}]
                fields: [name, surname, given, unused]
                question: {line: 0, code: fields_missing, detail: 'the file does not say offence: set each for all lines'}
                missing: [offence]
                count: 0
                lines: []
                problems: []
                warnings: []
                skipped: []
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/values/read:
    post:
      operationId: readValues
      tags: [imports]
      summary: Read dates, countries and numbers as people type them
      description: |
        Reads each text of a form in the same way as an import does. Nothing is searched, kept or
        audited. A text that can't be read for certain gets a `problem`, with 200.
      x-permission: own
      x-audit: none
      x-change: harmless
      x-max-body: 65536
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TypedValues'}
            example: {date_order: day_first, values: [{kind: birth, text: vers 1980}, {kind: countries, text: Sénégalaise}]}
      responses:
        '200':
          description: The readings, in the order of the texts.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueReadings'}
              example: {values: [{birth: {date: '1978', to: '1982'}}, {countries: [SEN]}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/recognise:
    post:
      operationId: recognisePersons
      tags: [imports]
      summary: Find which persons of a file already have entries
      description: |
        Serves a client that reads a list itself; `/v1/imports/read` does the same for an uploaded one. It compares all
        persons of a file with the caller's own entries, by document, case reference, name and birth. Nothing is written or
        kept.
      x-permission: imports.write
      x-audit: read
      x-change: harmless
      x-max-body: 50331648
      x-max-values: 2400000
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecognitionRequest'}
            example: {source: mbour, persons: [{line: 2, name: Mamadou DIALLO, birth: '1984-03-12'}]}
      responses:
        '200':
          description: Who is on the list already, and who has left it.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Recognition'}
              example:
                matches: [{line: 2, entry: SEN-0192f0c1-3333-7abc-8def-0123456789ab, revision: 1, relation: edition}]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/{batch}/entries:
    post:
      operationId: importEntries
      tags: [imports]
      summary: Write up to 256 entries of a batch
      description: |
        Each line is handled separately: an invalid line is rejected and the others are written. A
        line with an `id` replaces that entry if it exists, so an interrupted import can be sent
        again; a line equal to what is stored is `unchanged`. `dry_run=true` checks everything,
        photos included, and writes nothing. Send as many requests as needed under one batch name;
        the batch can be undone as a whole.

        A line with a `reference` has no `id`, `revision`, `update` or `source`. It makes or changes the entry
        of that reference, also after a merge or a relisting. A value that it repeats takes back nothing
        that a person has changed since. A photo that the entry has is not encoded again.
      x-permission: imports.write
      x-audit: write
      x-change: undone by undoImport
      x-max-body: 8388608
      x-max-values: 524288
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - name: dry_run
          in: query
          description: Check only.
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/KeepPictures'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ImportRequest'}
            example:
              label: transfer of 2026-11-23
              lines:
                - line: 2
                  entry: *entryInputExample
      responses:
        '200':
          description: What became of each line.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
              example:
                batch: transfer-2026-11-23
                dry_run: false
                index: 47
                created: 1
                replaced: 0
                unchanged: 0
                rejected: 0
                results: [{line: 2, outcome: created, id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, revision: 1}]
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/{batch}/changes:
    post:
      operationId: changeEntries
      tags: [imports]
      summary: Change, end or bring back many entries, or undo a part of a batch
      description: |
        Acts on the caller's own entries that pass the filter, up to 256 a request: while the answer has
        `next`, send it as `after`. `dry_run=true` is the preview and writes nothing. Each entry is handled
        separately, and `cost` names who waits or is held on them.

        Without `act` it changes the sharing or the review date of those that have not ended. A later
        review date needs `extension_assessment`. `/v1/imports/{batch}/undo` undoes that, and an `end`.

        `relist` brings ended entries back. One that a batch has ended within 30 days returns under its
        id, unless dates are given. Any other gets a `successor`, as by `relistEntry`. `undo` takes back
        what the batch in `filter.batch` has done to the entries. Neither can be undone as a batch.
      x-permission: imports.write
      x-audit: write
      x-change: previewed
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - name: dry_run
          in: query
          description: Preview only.
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SetChange'}
            example: {filter: {category: smuggler}, add_releasable_to: [GMB], reason: agreement of 12 November}
      responses:
        '200':
          description: What became, or would become, of each entry.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SetChangeReport'}
              example:
                results:
                  - entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    outcome: changed
                    before: {releasable_to: [], review_by: '2027-11-23T00:00:00Z'}
                    after: {releasable_to: [GMB], review_by: '2027-11-23T00:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports:
    get:
      operationId: listMyImports
      tags: [imports]
      summary: List the imports that can be undone, and those that are unfinished
      description: |
        Returns the batches of entries and of documents that the caller began, the newest first, and 100 at most. `unfinished` has the
        imports of the caller's service that have left something to decide, whoever began them.
      x-permission: imports.write
      x-audit: read
      responses:
        '200':
          description: The batches.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PastImportList'}
              example: {items: [{batch: transfer-2026-11-23, label: list.xlsx, at: '2026-11-23T10:00:00Z', written: 12, undone: 0}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/source:
    get:
      operationId: getListSource
      tags: [imports]
      summary: Read the saved import settings of a named list
      description: Serves a client that reads a list itself; `/v1/imports/read` applies the settings of its `source`.
      x-permission: imports.write
      x-audit: read
      parameters:
        - {name: name, in: query, description: 'The name of one of the caller''s lists.', schema: {type: string, maxLength: 200}}
      responses:
        '200':
          description: The settings, which are empty for an unknown list.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SourceSettings'}
              example: {set: {action: locate}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/{batch}/source:
    post:
      operationId: rememberListSource
      tags: [imports]
      summary: Save the import settings of a named list
      description: |
        Send the `source` and the `settings` of `/v1/imports/read` once the edition is written. What it has left to decide is then a
        task. Undoing the batch restores the earlier settings. A request with neither `settings` nor `settle` permanently deletes the
        list's settings.
      x-permission: imports.write
      x-audit: write
      x-change: undone by undoImport
      x-max-body: 131072
      x-max-values: 8192
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ListSource'}
            example: {name: mbour, settings: {set: {action: locate}}}
      responses:
        '200':
          description: Stored.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
              example: {batch: june, dry_run: false, index: 48, created: 0, replaced: 0, unchanged: 0, rejected: 0, results: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/{batch}/withdrawals:
    post:
      operationId: withdrawGone
      tags: [imports]
      summary: Withdraw the persons who have left a named list
      description: |
        Send all of a plan's `gone` that are not `unsure`, once its lines are written. Undoing the batch puts the persons
        back on the list. Each entry is handled separately, and an ending that has come before is `unchanged`, so the
        request can be sent again. Another kind corrects it, or is rejected with `ending_differs`.
        One that was merged or listed again is rejected with `still_listed`, and
        `successor` names the entry that is in force: withdraw that by its id if it is to end too.
        `cost.stops` names who is held on the entries, whose orders follow the ending.
      x-permission: imports.write
      x-audit: write
      x-change: undone by undoImport
      x-max-body: 16777216
      x-max-values: 1200000
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WithdrawalRequest'}
            example: {reason: edition of June, list_size: 10, entries: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab}]}
      responses:
        '200':
          description: A result for each entry, in their order.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportReport'}
              example: {batch: june, dry_run: false, index: 48, created: 0, replaced: 1, unchanged: 0, rejected: 0, results: [{line: 1, outcome: replaced}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/imports/{batch}/undo:
    post:
      operationId: undoImport
      tags: [imports]
      summary: Undo a batch
      description: |
        Withdraws the entries that the batch created, and restores the entries that it changed or withdrew.
        An entry is skipped (`kept`) if it was changed, erased or entered again since, or if another entry
        of the same owner now has its document. `changeEntries` undoes a part of a batch.
      x-permission: imports.write
      x-audit: write
      x-change: previewed
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/BatchId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReasonInput'}
            example: {reason: wrong file}
      responses:
        '200':
          description: Undone.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UndoReport'}
              example: {batch: transfer-2026-11-23, index: 48, undone: 1, kept: 0, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/alert-counts:
    get:
      operationId: countAlerts
      tags: [entries]
      summary: Count the active entries by when they raise a lead
      description: |
        Makes a new count. It judges every new or changed entry, and of the others 2,000 or, if that is more, a hundred for each change.
        The rest keep their last result, unless those have moved. `alerts` in `GET /v1/cluster` has the last count. To
        see what a change does to the entries that were listed before it, count first, and count again with
        `unchanged_since` set to the first answer's `last_change`.
      x-permission: entries.read
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - name: unchanged_since
          in: query
          description: Also count, as `unchanged`, the own entries that were last written at or before this time, in Unix milliseconds.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The counts.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertCounts'}
              example:
                own: {always: 1700, after_question: 240, with_document: 20, never: 40}
                public_lists: {always: 0, after_question: 0, with_document: 0, never: 0}
                partners: {always: 900, after_question: 50, with_document: 10, never: 40}
                displaced: 12
                last_change: 1795428000000
                counted_at: '2026-11-23T10:05:00Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster:
    get:
      operationId: getCluster
      tags: [cluster]
      summary: Read the state of the cluster as this node sees it
      description: |
        Returns the role, leader, indexes and lag of every node, as far as this node knows them. A node that
        is cut off answers too.
      x-permission: cluster.read
      x-audit: none
      responses:
        '200':
          description: The state.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example:
                node: {id: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, name: dakar-1, role: voter, cluster_addr: '10.0.0.1:8444', api_addr: '10.0.0.1:8443'}
                state: leader
                leader: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d
                term: 3
                commit_index: 42
                applied_index: 42
                version: '1.0'
                origin: {country: SEN, authority: Direction nationale}
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 42, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 0, connected: true, entries: 50}
                members:
                  - {id: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, name: dakar-1, role: voter, voting: true, cluster_addr: '10.0.0.1:8444', api_addr: '10.0.0.1:8443', reachable: true, lag: 0}
                gallery: {kernel: avx2, model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2, templates: 50, rows: 52, skipped: 0, segments: 1, hot_bytes: 3400, applied_index: 42, oldest_index: 17}
                text: {state: ready, entries: 50, applied_index: 42, lag: 0, done: 50, total: 50, failures: 0}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/clock:
    get:
      operationId: getClock
      tags: [cluster]
      summary: Show what confirming the date would do
      description: Tells this node's time, whether its clock is in doubt, and how many entries end if that clock is right.
      x-permission: cluster.manage
      x-audit: none
      responses:
        '200':
          description: The node's clock.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Clock'}
              example: {node_name: rosso, now: '2026-11-23T11:00:00Z', entries_ending: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/thefts:
    post:
      operationId: reportTheft
      tags: [cluster]
      summary: Report a node or an edge post as stolen
      description: |
        Opens an incident and removes the machine. For a node, the cluster then replaces the secrets that the node stored. This revokes
        every API key, including the caller's, except officers' keys at posts that the node did not serve. The answer waits up to 15
        seconds for these steps; the leader continues them afterwards. A second report only sets `since` and adds `posts`.
        `GET /v1/cluster` lists the tasks until they are done.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: previewed
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TheftReport'}
            example: {machine: rosso-1, since: '2026-11-22T18:00:00Z', removed: true}
      responses:
        '200':
          description: What is done, and what people must do.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Theft'}
              example: {incident: I-2026-0001, machine: rosso-1, done: [removal], tasks: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/clock/confirm:
    post:
      operationId: confirmClock
      tags: [cluster]
      summary: Confirm the date of this node's clock
      description: |
        Ends a doubt about the clock of the node that is asked, also at an edge post and without a quorum. Everything
        that has expired by that date then ends permanently, including sessions. 409 `other_date`: the node's clock
        shows another day. 409 `clock_jump`: the day is beyond `node.max_clock_jump`. 409 `clock_in_doubt`: a time
        source or the cluster's own time contradicts the date, and the doubt stays.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: previewed
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClockConfirmation'}
            example: {date: '2026-11-23'}
      responses:
        '200':
          description: The clock is trusted.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Clock'}
              example: {node_name: rosso, now: '2026-11-23T11:00:00Z', entries_ending: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/backups:
    get:
      operationId: getBackups
      tags: [cluster]
      summary: Read the state of the cluster's own backups, and list them
      description: The leader makes one a minute after the first entry, and then each night. Any node answers, also without a quorum.
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - name: places
          in: query
          description: Also asks every node and the destination for its files, which takes up to 8 seconds.
          x-go-type-skip-optional-pointer: true
          schema: {type: boolean}
      responses:
        '200':
          description: The state.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backups'}
              example: {keep_s: 1209600, recipients: [age1example], holds_key: false, sent: false, pending: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: makeBackup
      tags: [cluster]
      summary: Make a backup now
      description: The leader makes one and sends it. When `pending` is false again, `failure` says whether that went wrong.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: harmless
      responses:
        '202':
          description: The leader will begin.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backups'}
              example: {keep_s: 1209600, recipients: [age1example], holds_key: false, sent: false, pending: true}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/backups/{backup}:
    get:
      operationId: fetchBackup
      tags: [cluster]
      summary: Download a backup
      description: It comes from this node, the destination or another node, and stays encrypted.
      x-permission: cluster.manage
      x-audit: cluster
      parameters:
        - {name: backup, in: path, required: true, description: 'Its name.', schema: {type: string, minLength: 1, maxLength: 255}}
      responses:
        '200':
          description: The file.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (a file)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/backup-key:
    get:
      operationId: getBackupKey
      tags: [cluster]
      summary: Take the private key that the cluster has drawn for its backups
      description: The cluster keeps it, sealed like the list, until `confirmBackupKey`. From then on the answer is 404.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: cluster
      responses:
        '200':
          description: The key.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupKey'}
              example: {recipient: age1example, file: AGE-SECRET-KEY-1EXAMPLE}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: confirmBackupKey
      tags: [cluster]
      summary: Confirm that the office keeps a key of the backups
      description: |
        The cluster forgets its own copy of that private key for good. If the office's is lost too, only
        another key in the setting `backup.recipients` makes new backups readable.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by changeSettings
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupKeyConfirmation'}
            example: {recipient: age1example, opened: true}
      responses:
        '200':
          description: The state.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backups'}
              example: {keep_s: 1209600, recipients: [age1example], holds_key: false, sent: false, pending: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/tokens:
    post:
      operationId: createJoinToken
      tags: [cluster]
      summary: Make a join token
      description: Admits one new node. The token is shown once, works once, and ends after `ttl_seconds`.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: cluster
      x-change: undone by removeMember
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenCreate'}
            example: {role: voter, ttl_seconds: 3600}
      responses:
        '201':
          description: The token.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
              example: {token: vj1.example, role: voter, expires_at: '2026-11-23T11:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/members/{member}:
    delete:
      operationId: removeMember
      tags: [cluster]
      summary: Remove a node
      description: |
        The node loses its vote and its certificate is refused from then on. If it answers, it first gives a voter the travellers that it
        alone holds, and then erases its copies; `handing_over` asks for another try while that lasts. Its last audit events may be only
        on its disk.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: previewed
      parameters:
        - {$ref: '#/components/parameters/MemberId'}
      responses:
        '204':
          description: Removed.
          headers:
            X-Vigie-Travellers:
              description: |
                What became of the node's copies of travellers. `erased`. `kept`: it hides some that it could not hand over or erase.
                `unconfirmed`: it did not answer, so the cluster lacks the travellers that it alone holds. Start
                it with its link, on this version, and it erases the others.
              schema: {type: string}
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/members/{member}/promote:
    post:
      operationId: promoteMember
      tags: [cluster]
      summary: Make a nonvoter a voter
      description: |
        The node counts for the quorum once it has nearly all of the list; `GET /v1/cluster` then shows it
        as `voting`. Promote only nodes on good links, because writes and elections wait for voters. The
        only way to undo a promotion is to remove the node.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by removeMember
      parameters:
        - {$ref: '#/components/parameters/MemberId'}
      responses:
        '204':
          description: Recorded; also when it was a voter.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/keys:
    get:
      operationId: getDataKeys
      tags: [cluster]
      summary: Read the state of the keys and of the certificate authority
      description: Describes the keys of the node that answers. The keys themselves are not shown.
      x-permission: cluster.manage
      x-audit: none
      responses:
        '200':
          description: The state.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DataKeys'}
              example: {node: {resealing: true, done: 4096}, cluster: {retiring: false, waits_for: []}, tls: {replacing: false, waits_for: []}, authority: {step: settled, waits_for: [], absent: [], certificates: '-----BEGIN CERTIFICATE-----…'}}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: rotateDataKey
      tags: [cluster]
      summary: Replace a key
      description: |
        `node` replaces the key that encrypts this node's own data. `cluster` replaces the key for
        the data that all nodes share; every member must be reachable. New data uses the new key at
        once. Old data is encrypted again in the background, and the old key is destroyed when
        nothing needs it.

        `tls` replaces the key that identifies this node to the other nodes, once all of them know
        the new key.

        `authority` starts to replace the cluster's certificate authority. Every member accepts the
        new authority, then gets a certificate from it. When API clients trust the new authority
        too, `finish` retires the old authority. `without` names members not to wait for; they catch
        up when they return.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyRotation'}
            example: {key: node, reason: yearly}
      responses:
        '202':
          description: Replaced; the rest goes on.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DataKeys'}
              example: {node: {resealing: true, done: 4096}, cluster: {retiring: false, waits_for: []}, tls: {replacing: false, waits_for: []}, authority: {step: settled, waits_for: [], absent: [], certificates: '-----BEGIN CERTIFICATE-----…'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/transfer:
    post:
      operationId: transferLeadership
      tags: [cluster]
      summary: Make another node the leader
      description: Use this operation before maintenance. Writes pause for a moment, and no acknowledged write is lost.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by transferLeadership
      parameters:
        - name: to
          in: query
          description: The id of the voter that is to lead; without it the one that is furthest.
          schema: {$ref: '#/components/schemas/Uuid'}
      responses:
        '204':
          description: Handed over.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/home:
    put:
      operationId: moveHome
      tags: [cluster]
      summary: Give an edge post the new addresses of its home cluster
      description: |
        Send this request to the edge post when the home's nodes have new addresses. The home's keys do not
        change, so no other cluster can take its place. A node that is not an edge post answers 409
        `no_edge_post`.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by moveHome
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HomeInput'}
            example: {addresses: ['sn1.example:8445']}
      responses:
        '204':
          description: Written. The post asks there from now on; `home` of `GET /v1/cluster` says whether it is answered.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/edge-posts:
    get:
      operationId: listEdgePosts
      tags: [cluster]
      summary: List this cluster's edge posts
      description: |
        An edge post follows the signed feed, over a link that is too poor for raft (see ADR 0021). Every
        node gives the same answer, with the posts in trouble first. Posts that were removed stay on the
        list.
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EdgePostList'}
              example: {items: [{name: kidira, state: joined, added_by: 0192f0c1-4444-7abc-8def-0123456789ab, added_at: '2026-12-23T10:00:00Z', joined_at: '2026-12-23T10:05:00Z', records: 10, size: 12, verified_size: 12, asked_at: '2026-12-23T11:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: inviteEdgePost
      tags: [cluster]
      summary: Invite a post on a poor link
      description: |
        Returns the invitation and its code, for `vigie join --feed` on the post's machine. Both are secret,
        and work once, within a week. If the post has not joined yet, inviting it again cancels the earlier
        invitation.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: cluster
      x-change: undone by removeEdgePost
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EdgePostInput'}
            example: {name: kidira, addresses: ['sn1.example:8445']}
      responses:
        '201':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EdgePostInvitation'}
              example: {name: kidira, code: AAAA-AAAA-AAAA-AAAA-AAAA-AAAA-AAAA@10.0.0.1, invitation: vigie-post1.AAAA, ends_at: '2026-12-30T10:00:00Z', index: 43}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/edge-posts/{post}/accounts/{account}:
    put:
      operationId: setPostAccount
      tags: [cluster]
      summary: Appoint or disable an account of an edge post
      description: |
        An edge post reports its accounts to its home. Only those with `decides` count as the second line there. A disabled account
        stops working when the post next has a link, and what it decides until then does not count at home.
      x-permission: accounts.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by setPostAccount
      x-max-body: 1024
      parameters:
        - name: post
          in: path
          required: true
          schema: {$ref: '#/components/schemas/EdgePostName'}
        - name: account
          in: path
          required: true
          description: The `id` of one of the post's `accounts`.
          schema: {type: string, pattern: '^[0-9A-Za-z-]{1,64}$'}
          example: 0192f0c1-1111-7abc-8def-0123456789ab
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PostAccountInput'}
            example: {decides: true, disabled: false}
      responses:
        '204':
          description: On a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/posts-to-call:
    get:
      operationId: listPostsToCall
      tags: [entries]
      summary: List the edge posts and partners that have not confirmed a withdrawal
      description: |
        Ask after taking an entry or a document off the list in any way. A post or a partner is named until it has confirmed every
        withdrawal, which takes some seconds over a link. Posts that are cut off are always named.
        For one entry, see `listEntryHolders`.
      x-permission: entries.write
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The same on every node.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PostToCallList'}
              example: {items: [{name: kidira, phone: '+221 33 000 00 00', asked_at: '2026-12-23T11:00:00Z', lacks: true, cut_off: true}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/edge-posts/{post}:
    patch:
      operationId: updateEdgePost
      tags: [cluster]
      summary: Set the phone numbers or the hosts of an edge post
      description: |
        The numbers are shown wherever somebody should call the post. An empty text removes them. At its hosts, tablets trust the
        post with the home's certificate authority. A host of another machine is refused.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: cluster
      x-change: undone by updateEdgePost
      x-max-body: 8192
      parameters:
        - name: post
          in: path
          required: true
          schema: {$ref: '#/components/schemas/EdgePostName'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EdgePostUpdate'}
            example: {phone: '+221 33 000 00 00'}
      responses:
        '204':
          description: On a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    delete:
      operationId: removeEdgePost
      tags: [cluster]
      summary: Remove an edge post
      description: |
        The post gets nothing more. At its next contact, it learns of the removal and deletes its list. If a
        stolen post never makes contact again, only the encryption of its disk protects the list.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: previewed
      parameters:
        - name: post
          in: path
          required: true
          schema: {$ref: '#/components/schemas/EdgePostName'}
      responses:
        '204':
          description: Removed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/face-search:
    put:
      operationId: switchFaceSearch
      tags: [cluster]
      summary: Stop face search on all nodes, or allow it again
      description: |
        Each connected node applies the change at once. A node that is cut off applies it when its
        link returns. Searches by name and by document continue. While face search is off, a probe's
        photos are ignored, and the lead has the cue `face_search_off`. A probe with only photos
        gets 503 `face_search_off`.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by switchFaceSearch
      x-max-body: 16384
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FaceSearchInput'}
            example: {'on': false, reason: false alerts since the new cameras}
      responses:
        '204':
          description: Switched.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/settings:
    get:
      operationId: listSettings
      tags: [cluster]
      summary: Read the settings that are in force at this node
      description: Each comes with its words and its default. The value of a secret is never given.
      x-permission: cluster.manage
      x-audit: none
      responses:
        '200':
          description: The settings, in the order in which people read them.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SettingList'}
              example: {items: []}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    patch:
      operationId: changeSettings
      tags: [cluster]
      summary: Change settings on all nodes and edge posts
      description: |
        All values take effect, without a restart, or none does. A refused value has the pointer `/values/KEY`. A secret must be given
        again when its server changes. An edge post refuses every change, and so does a cluster with a member of release 1.5.0
        (503 `upgrade_unfinished`).
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      x-fresh-proof: true
      x-max-body: 49152
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SettingsInput'}
            example: {values: {retention.ended: 90d}, reason: order 14/2027}
      responses:
        '200':
          description: Changed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SettingChanges'}
              example: {changes: [{key: retention.ended, from: 30d, to: 90d}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/search-rules:
    get:
      operationId: getSearchRules
      tags: [calibration]
      summary: Read the limits on face search, and their history
      description: |
        `target_fpir` is the maximum for the setting `match.target_fpir`. A value
        above `floor_fpir` needs two administrators. `minors_fpir` is the target for entries about
        minors; at 0 they are found by names and documents alone. Either way only the second line is
        shown them.
      x-permission: calibration.read
      x-audit: none
      responses:
        '200':
          description: The rules.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SearchRules'}
              example: {target_fpir: 0.01, minors_fpir: 0, floor_fpir: 0.01, node_fpir: 0.01, node_setting: 0.01, history: []}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: proposeSearchRules
      tags: [calibration]
      summary: Propose other search rules
      description: |
        Stricter rules, and a return to `floor_fpir`, apply at once: `status` is `accepted`. Less
        strict rules wait for another administrator. Only people can propose: an API key gets 403
        `people_only`. The answer is 409 `exists` while another proposal waits.
      x-permission: calibration.decide
      x-audit: policy
      x-change: previewed
      x-max-body: 8192
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SearchRulesInput'}
            example: {target_fpir: 0.02, minors_fpir: 0, reason: second look at each traveller during the trial}
      responses:
        '200':
          description: Recorded.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleChange'}
              example: &ruleChangeExample {number: 1, target_fpir: 0.02, minors_fpir: 0, reason: second look at each traveller during the trial, proposed_by: 0192f0c1-5555-7abc-8def-0123456789ab, proposed_at: '2026-11-23T10:00:00Z', status: proposed}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/search-rules/{change}/review:
    post:
      operationId: reviewSearchRules
      tags: [calibration]
      summary: Accept or refuse proposed search rules
      description: |
        You cannot accept your own proposal (403 `same_person`), but you can cancel it by refusing
        it.
      x-permission: calibration.decide
      x-audit: policy
      x-change: previewed
      x-max-body: 8192
      parameters:
        - name: change
          in: path
          required: true
          description: The number of a decision on the search rules.
          schema: {type: integer, format: int64, minimum: 1, maximum: 1000000}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RuleReviewInput'}
            example: {accept: true, reason: agreed for the time of the trial}
      responses:
        '200':
          description: Decided.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RuleChange'}
              example: *ruleChangeExample
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/calibration:
    get:
      operationId: getCalibration
      tags: [calibration]
      summary: Read the current calibration and its history
      description: |
        The calibration turns face scores into evidence; see ADR 0010. `version` is in force in the
        cluster, `used` is what this node compares with now. They differ while a node rebuilds its
        gallery after a decision, and on a node that can't get or use the file: `state` says which.
        Every lead names the calibration that it was made with.
      x-permission: calibration.read
      x-audit: none
      responses:
        '200':
          description: The calibration as this node sees it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Calibration'}
              example:
                version: c0123456789ab
                recorded: true
                used: c0123456789ab
                state: current
                shipped: c0123456789ab
                report: {version: c0123456789ab, model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2, cohort: described in the model card, groups: [], folds: [], operating_point: {target_fpir: 0.01, gallery_size: 50, fmr: 0.0002, threshold: 0.41, low_quality_threshold: 0.45, calibration: c0123456789ab, cohort: described in the model card}}
                nodes: [{id: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, name: dakar-1, calibration: c0123456789ab, current: true}]
                history: [{number: 1, version: c0123456789ab, model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2, file: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, by: local, at: '2026-11-23T10:00:00Z', index: 5, reason: shipped with the release that made the cluster, shipped: true}]
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    put:
      operationId: adoptCalibration
      tags: [calibration]
      summary: Make the cluster use another calibration
      description: |
        Takes a file from `vigie calibrate`. The file must be unchanged, must say how many people of which groups it is
        based on, and must fit this node's model. Otherwise the answer is 422, with the reason. The file may also be for
        both of this node's encoders. Then `previous` and the answer refer to `second` of `GET /v1/calibration`, and all
        nodes with that encoder use the file.

        `previous` is the version that you want to replace. If another version is in use, the answer is 412
        `calibration_conflict`. The file must first reach a majority of the voters, or the answer is 503
        `file_not_taken`. The decision is recorded permanently, with its author, time and reason.

        The answer says what changes. Every node then rebuilds its gallery, and searches the earlier gallery in the
        meantime. `GET /v1/calibration` shows the progress. With `dry_run`, nothing changes.
      x-permission: calibration.decide
      x-audit: policy
      x-change: undone by adoptCalibration
      x-max-body: 8388608
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CalibrationAdopt'}
            example: {file: e30K, previous: c0123456789ab, reason: fitted on twice as many people, dry_run: true}
      responses:
        '200':
          description: Decided, or what a decision would change.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CalibrationChange'}
              example:
                dry_run: true
                replayed: false
                templates: 50
                now: {version: c0123456789ab, model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2, cohort: described in the model card, groups: [], folds: [], operating_point: {target_fpir: 0.01, gallery_size: 50, fmr: 0.0002, threshold: 0.41, low_quality_threshold: 0.45, calibration: c0123456789ab, cohort: described in the model card}}
                then: {version: cba9876543210, model: dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2, cohort: described in the model card, groups: [], folds: [], operating_point: {target_fpir: 0.01, gallery_size: 50, fmr: 0.0002, threshold: 0.43, low_quality_threshold: 0.47, calibration: cba9876543210, cohort: described in the model card}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/files:
    post:
      operationId: importPartnerFile
      tags: [partners]
      summary: Import the list that a partner sent as a file
      description: |
        Takes a file that the partner wrote with `vigie partner export`, or a part of it that is a
        complete container: `vigie partner import` sends long files in parts. The file is verified
        like data from the network. A part that fails is refused with 422 `feed_refused` and the
        reason, and changes nothing. Earlier parts stay imported. It is safe to send the same file
        twice. If the part has the table of buckets, the header `X-Vigie-Buckets` says which buckets
        differed from it: 4,096 bits in Base64, the lowest bit of each byte first. The other buckets need not be sent.
      x-permission: cluster.manage
      x-audit: cluster
      x-change: undone by setSharingPolicy
      x-max-body: 33554432
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PartnerFile'}
            example: {file: VklHSUVGQwE=}
      responses:
        '200':
          description: The file is imported. The answer describes the list that is now stored.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerList'}
              example: {origin: MLI, age_ms: 86400000, feed: MLI/partner/SEN/0123456789abcdef, entries: 12, reports: 0, bytes: 24000, epoch: 1, size: 14, behind: 0, verified_at: '2026-12-17T10:00:00Z', heard_at: '2026-12-18T10:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country:
    get:
      operationId: getCountry
      tags: [partners]
      summary: Read this country's keys, certificate and card
      description: |
        Returns the keys, the certificate in force and the card that partners get. `request` is the text of
        the next certificate, which the country's offline keys are to sign.
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CountryStatus'}
              example: {country: SEN, set_up: true, name: DPAF, addresses: ['sn.example:8445'], country_keys: [SEN/country/1+0a1b2c3d+AQ==], threshold: 1, feed_keys: [SEN/feed/01+0a1b2c3d+AQ==], epoch: 1, serial: 1, certified: true, request: 'vigie-feed-certificate/1 …', card: 'vigie-partner-card/1 …', fingerprint: ABCD-EFGH-IJKL-MNOP-QRST}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    put:
      operationId: setUpCountry
      tags: [partners]
      summary: Set up this country's keys and card for partners
      description: |
        The first request creates this cluster's keys. Later requests change the name and the addresses, and
        create another online key if `new_key` is set. Partners get nothing until the offline keys have
        signed a certificate.
      x-permission: cluster.manage
      x-audit: policy
      x-change: undone by setUpCountry
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CountryInput'}
            example: {name: DPAF, addresses: ['sn.example:8445'], country_keys: [SEN/country/1+0a1b2c3d+AQ==], threshold: 1}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country/certificate:
    put:
      operationId: certifyCountry
      tags: [partners]
      summary: Install a signed certificate
      description: |
        Takes the text of `request` with the signatures of the country's offline keys. Online keys that it
        does not list are revoked.
      x-permission: cluster.manage
      x-audit: policy
      x-change: undone by certifyCountry
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CountryCertificate'}
            example: {certificate: 'vigie-feed-certificate/1 …'}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country/keys:
    post:
      operationId: replaceCountryKeys
      tags: [partners]
      summary: Replace the keys that identify this country to partners and edge posts
      description: |
        Creates new TLS, recipient and online keys, and new secrets for all feeds. Edge posts switch at
        their next contact, and unused invitations end. Partners switch once the offline keys have signed
        the next certificate. Each call creates new keys. The answer is 404 if there are no keys to replace.
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      x-max-body: 65536
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CountryKeysInput'}
            example: {reason: a disk was sent for repair without being erased}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country/epoch:
    post:
      operationId: openEpoch
      tags: [partners]
      summary: Start a new epoch of the feeds after a loss of data
      description: |
        Use this operation when partners have verified steps that this cluster has lost (a partner's
        `ahead`), and therefore refuse its feed. Partners get nothing new until the offline keys have
        certified the new epoch. `vigie restore` starts a new epoch automatically.
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EpochInput'}
            example: {epoch: 1, reason: the cluster was carried on from one node}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sharing-policy:
    get:
      operationId: getSharingPolicy
      tags: [partners]
      summary: Read the sharing policy
      description: |
        Returns the current policy, or an earlier policy with `revision`. All revisions are kept. Without a
        policy, partners get nothing. Whatever the policy grants, only active entries are sent, and only to
        countries that their `releasable_to` names. `services` says what the services of this country see of
        each other's entries.
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - name: revision
          in: query
          description: An earlier policy; absent or 0 for the one in force.
          schema: {type: integer, format: int64, minimum: 0}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SharingPolicy'}
              example: {revision: 1, grants: [{partner: MLI, categories: [smuggler], groups: [identity, templates], reports: true}], caveats: [{caveat: informant, withhold: [case]}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    put:
      operationId: setSharingPolicy
      tags: [partners]
      summary: Replace the sharing policy
      description: |
        `revision` must be the revision of the current policy, or 0 if there is no policy. Otherwise the
        answer is 412. Partners get the change within seconds, and lose the items that they may no longer
        see.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: previewed
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SharingPolicy'}
            example: {revision: 1, grants: [{partner: MLI, categories: [smuggler], groups: [identity, templates], reports: true}], caveats: [{caveat: informant, withhold: [case]}]}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partner-decisions:
    get:
      operationId: listPartnerDecisions
      tags: [partners]
      summary: List refusals, and what waits for a decision
      description: What needs a person comes first. An auditor gets the decisions and the unsent hit reports, without names.
      x-permission: incidents.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Offset'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerItemList'}
              example: {items: [{id: MLI-0192f0c1-1111-7abc-8def-0123456789ab, partner: MLI, state: action}], truncated: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: decideOnPartnerItem
      tags: [partners]
      summary: Refuse or accept a partner's item, or approve a hit report
      description: |
        `refuse` takes an entry or a reported document out of force in this country, and releases whoever is held on it alone.
        `review` is a second person's word that the refusal stands. `accept` lifts a refusal, or admits an item that waits.
        `send` and `withhold` are about a hit report that waits. What was sent cannot be taken back.
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PartnerDecisionInput'}
            example: {id: MLI-0192f0c1-1111-7abc-8def-0123456789ab, decision: refuse, reference: decision 14/2027}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/cluster/confirmations:
    post:
      operationId: confirmRestore
      tags: [cluster]
      summary: Confirm an edge post, the clearances, or the accounts and keys, after a restore
      description: |
        A backup or a snapshot brings back access that was removed after it was made. With `post`,
        that edge post gets new items again, and the decisions that it has returned count everywhere.
        With `clearances`, the restored clearances that no post disputes let their holders pass again.
        With `access`, the accounts and API keys that are `unconfirmed` work again, except those of which a
        post says that they were shut out. With none of these, that happens too, the accounts, API keys and
        partners leave the cluster's `recovery_tasks`, and leads no longer tell of the restore.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by removeEdgePost
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RestoreConfirmation'}
            example: {post: kidira, reason: called its chief}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country/resumptions:
    post:
      operationId: resumeFeed
      tags: [partners]
      summary: Resume sending the list to a partner after a loss of data
      description: |
        The partner gets the list as it is now. It loses the items that it has not sent back, and
        the items that the current sharing policy does not allow. An edge post's feed is never
        paused, so for a post this only ends the wait for its answer.
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FeedResumption'}
            example: {recipient: MLI, reason: the sharing policy is as before the fire}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/country/returned:
    get:
      operationId: listReturned
      tags: [partners]
      summary: List the items that partners and posts sent back after a loss of data
      description: |
        After a restore or a recovery, partners and edge posts send back the lost changes that this
        country had signed. This operation lists the returned items that nobody has changed since.
        Check each item. An administrator also gets the decisions of people that differ, by person.
      x-permission: entries.write
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReturnedList'}
              example:
                items:
                  - {record: SEN-0192f0c1-3333-7abc-8def-0123456789ab, kind: entry, revision: 3, off_list: false, missing: [case], lost_photos: 1, from: [MLI], at: '2026-12-23T10:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners:
    get:
      operationId: listPartners
      tags: [partners]
      summary: List the partner countries
      description: 'Returns what is sent to each partner, and how much the partner has received.'
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerPage'}
              example: {items: [&partnerExample {country: MLI, name: Police nationale, addresses: ['ml.example:8445'], fingerprint: ABCD-EFGH-IJKL-MNOP-QRST, follow: true, added_by: 0192f0c1-4444-7abc-8def-0123456789ab, added_at: '2026-12-01T10:00:00Z', updated_at: '2026-12-01T10:00:00Z', sending: {feed: SEN/partner/MLI/0123456789abcdef, epoch: 1, size: 12, records: 10, policy: 1, issued_at: '2026-12-18T10:00:00Z', key_generation: 1, keyed_at: '2026-12-01T10:00:00Z', unfinished: false, certified: true, asked_at: '2026-12-18T10:00:00Z', verified_size: 12}}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: addPartner
      tags: [partners]
      summary: Pair with a country
      description: |
        Takes the card that the partner sent. `fingerprint` must be the fingerprint that the partner's staff
        read to you. Set `replace` to replace the card of an existing partner.
      x-permission: cluster.manage
      x-fresh-proof: true
      x-audit: policy
      x-change: undone by removePartner
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PartnerInput'}
            example: {card: 'vigie-partner-card/1 …', fingerprint: ABCD-EFGH-IJKL-MNOP-QRST, follow: true}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}:
    get:
      operationId: getPartner
      tags: [partners]
      summary: Read a partner country
      description: 'Returns what is sent to the partner, and how much the partner has received.'
      x-permission: cluster.manage
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Partner'}
              example: *partnerExample
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    delete:
      operationId: removePartner
      tags: [partners]
      summary: End the pairing with a country
      description: |
        Ask `listStops` with `partner` first. The partner's list is deleted here, and `held` proves which list was stored.
        All entries and documents are withdrawn from the partner, which can fetch that, or get it as a last file. Until it
        has confirmed, it is listed as `former` and by `listPostsToCall`.
      x-permission: cluster.manage
      x-audit: policy
      x-change: previewed
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - name: forget
          in: query
          description: Answer the partner no more, and stop waiting for it. It keeps what it has. This also works for a former partner.
          schema: {type: boolean}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerRemoved'}
              example: {index: 43, replayed: false, held: {feed: MLI/partner/SEN/0123456789abcdef, epoch: 1, entries: 12, reports: 0, size: 14, root: 1a2b, state: 0a1b, left: 0, verified_at: '2026-12-18T10:00:00Z'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/body-version:
    put:
      operationId: setPartnerBodyVersion
      tags: [partners]
      summary: Set which fields a partner without a link can read
      description: |
        A partner gets nothing until it is known to read version 8 of a feed's bodies, as Vigie does from 1.5.0 on. Its link,
        its card and its files say so by themselves, and override this setting. Otherwise ask the partner's operator: an older
        Vigie sets aside every entry that has a newer field.
      x-permission: cluster.manage
      x-audit: policy
      x-change: undone by setPartnerBodyVersion
      x-max-body: 1024
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BodyVersionInput'}
            example: {version: 2}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/rotate:
    post:
      operationId: rotatePartner
      tags: [partners]
      summary: Replace the secrets of the feed to a partner
      description: |
        Replaces the key that encrypts the feed, and the secret that hides the fields that are not shared.
        This also happens automatically every 30 days.
      x-permission: cluster.manage
      x-audit: policy
      x-change: harmless
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/feed:
    get:
      operationId: exportPartnerFeed
      tags: [partners]
      summary: Export the list for a partner as a file for a courier
      description: |
        Returns a file in the format of `docs/feed-format.md`, encrypted for the partner. Without `from`,
        the file contains everything that the partner may see. With `from`, it contains the changes after
        that step. It carries disclosures, and up to 256 MiB of photos. The header `X-Vigie-Contents` says what it
        holds, as the JSON of a `CourierContents`.
      x-permission: cluster.manage
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - name: from
          in: query
          description: The size that the partner has verified, as its own status shows it.
          schema: {type: integer, format: int64, minimum: 0}
        - name: lost_after
          in: query
          description: 'For a partner without a link that has lost the end of its own list: how many steps it has left (`left` in its `loss`). The file then gives back what this country holds beyond. 0: nothing was lost.'
          schema: {type: integer, format: int64, minimum: 0}
        - name: first
          in: query
          description: Says that the partner has nothing of the feed, whatever it has confirmed.
          schema: {type: boolean}
      responses:
        '200':
          description: The file.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (a container)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/entries/{entry}:
    get:
      operationId: previewPartnerEntry
      tags: [partners]
      summary: Show what a partner sees of an entry, and why
      description: |
        Uses the current policy and the current entry. `entry` is the copy that the partner gets. It is
        absent if the partner gets nothing.
      x-permission: cluster.manage
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerPreview'}
              example: {shown: false, code: not_releasable, detail: releasable_to does not name the country, groups: [{group: identity, shown: false, code: record_not_shown, detail: the entry as a whole is not shown}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/disclosures:
    get:
      operationId: listDisclosures
      tags: [partners]
      summary: List the entries of which a partner gets more than the policy allows
      description: Returns the disclosures, the oldest first.
      x-permission: cluster.manage
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerDisclosureList'}
              example: {items: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, groups: [case], reason: confirmed at Kidira, decided_by: 0192f0c1-4444-7abc-8def-0123456789ab, decided_at: '2026-12-23T10:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/partners/{country}/entries/{entry}/disclosure:
    post:
      operationId: disclosePartnerEntry
      tags: [partners]
      summary: Share more of one entry with a partner than the policy allows
      description: |
        Discloses groups of fields that the sharing policy does not share, after a confirmed hit or
        on request. The entry must already be shared with the partner. The partner checks the fields
        against the signed leaf that it stores, which proves that they are unaltered. Later versions
        of the entry are disclosed too, until you send `end`. You cannot take back what the partner
        has received. The owner of the entry decides, and the audit event names partner, groups and
        reason.
      x-permission: entries.decide
      x-audit: export
      x-change: undone by disclosePartnerEntry
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/PartnerCountry'}
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PartnerDisclosureInput'}
            example: {groups: [case], reason: 'hit confirmed at Kidira, request 12/2026'}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Written'}
              example: {index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/services/{service}/entries/{entry}:
    get:
      operationId: previewServiceEntry
      tags: [partners]
      summary: Show what another service of this country sees of an entry, and why
      description: |
        Uses the current policy and the current entry. `entry` is the part that the service sees. It is
        absent if the service sees nothing. In a lead, the service sees at least the group `core`.
      x-permission: cluster.manage
      x-audit: read
      parameters:
        - name: service
          in: path
          required: true
          description: The service's name, as the origin of its entries has it.
          schema: {type: string, minLength: 1, maxLength: 200}
        - {$ref: '#/components/parameters/EntryId'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartnerPreview'}
              example: {shown: false, code: nothing_left, detail: 'the rules between the services show nothing of it', groups: [{group: identity, shown: false, code: record_not_shown, detail: the entry as a whole is not shown}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/name-families:
    get:
      operationId: listNameFamilies
      tags: [families]
      summary: Read the table of spelling families
      description: |
        A family groups the spellings of one name, such as Diallo, Jallow and Djaló. The table
        contains the built-in families and the administrators' additions; see ADR 0015. `version` is
        what leads name under `models.names`; `revision` counts the accepted changes. With
        `spelling`, only the families of that spelling are returned.
      x-permission: families.read
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - name: spelling
          in: query
          description: Only families that this spelling belongs to.
          schema: {$ref: '#/components/schemas/Spelling'}
      responses:
        '200':
          description: The table on this node.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NameFamilies'}
              example:
                version: wa-3+1
                revision: 1
                items:
                  - {id: surname/Diallo, part: surname, provenance: documented, frequency: 0.04, change: 0, spellings: [{spelling: Diallo, change: 0}, {spelling: Jallow, change: 0}, {spelling: Djaloo, change: 1}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/name-families/changes:
    get:
      operationId: listFamilyChanges
      tags: [families]
      summary: List the proposed changes to the spelling families, with their results
      description: Returns the changes page by page, the newest first. Nothing is ever removed.
      x-permission: families.read
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: status
          in: query
          description: Only changes of this status.
          schema: {$ref: '#/components/schemas/FamilyChangeStatus'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FamilyChangeList'}
              example:
                items:
                  - &familyChangeExample {number: 1, kind: extend, part: surname, spellings: [Djaloo], family: surname/Diallo, allow_shared: false, source: 'civil register of Ziguinchor, 2026', justification: written so on both sides of the border, status: proposed, in_force: false, proposed_by: 0192f0c1-4444-7abc-8def-0123456789ab, proposed_at: '2026-11-24T10:00:00Z', proposed_index: 40}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: proposeFamilyChange
      tags: [families]
      summary: Propose a change to the spelling families
      description: |
        `add` makes a new family of two spellings or more, `extend` adds spellings to a family,
        `withdraw` undoes an accepted change. The answer says what the change would do to the
        entries on this node's list; with `dry_run` nothing is proposed. The change applies only
        after another administrator has accepted it.

        A spelling that belongs to another family already is refused with 409 `family_conflict`,
        which names the family, unless `allow_shared` is set. A search for a shared spelling finds
        the names of both families, but their other spellings stay separate. Only people propose: an
        API key gets 403 `people_only`.
      x-permission: families.decide
      x-audit: policy
      x-change: undone by reviewFamilyChange
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FamilyChangeInput'}
            example: {kind: extend, spellings: [Djaloo], family: Diallo, source: 'civil register of Ziguinchor, 2026', justification: written so on both sides of the border, dry_run: true}
      responses:
        '200':
          description: Proposed, or what it would change.
          headers:
            <<: *stampHeaders
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FamilyProposal'}
              example:
                dry_run: true
                replayed: false
                preview: &familyPreviewExample
                  version: wa-3
                  revision: 0
                  then: wa-3+1
                  family: surname/Diallo
                  entries: 5000
                  bearers: 212
                  linked: 3
                  nearer: 209
                  parted: 0
                  spellings: [{spelling: Diallo, entries: 120, new: false}, {spelling: Jallow, entries: 89, new: false}, {spelling: Djaloo, entries: 3, new: true}]
                  shared: []
                  notice: {fr: 'Fiches reliées à une orthographe qui ne les trouvait pas : 3 sur 5000.', en: 'Entries linked to a spelling that did not find them: 3 of 5000.', pt: 'Registos ligados a uma grafia que não os encontrava: 3 de 5000.'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/name-families/changes/{change}:
    get:
      operationId: getFamilyChange
      tags: [families]
      summary: Read a change to the spelling families, with a preview of its effect
      description: |
        While the change waits for a review, `preview` shows the reviewer its effect on this node's
        current list. The preview is computed for each request, and takes longer on a longer list.
      x-permission: families.read
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/FamilyChangeNumber'}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The change.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FamilyChangeDetail'}
              example:
                change: *familyChangeExample
                preview: *familyPreviewExample
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/name-families/changes/{change}/review:
    post:
      operationId: reviewFamilyChange
      tags: [families]
      summary: Accept or refuse a proposed change
      description: |
        You cannot accept your own proposal (403 `same_person`), but you can cancel it by refusing
        it. An API key gets 403 `people_only`. With `accept`, send the table's `revision` from the
        preview. If the table has changed since, the answer is 412 `families_conflict`: check the
        effect again. Every node uses the new table as soon as it applies the decision, and indexes
        the affected words again.
      x-permission: families.decide
      x-audit: policy
      x-change: undone by proposeFamilyChange
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/FamilyChangeNumber'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FamilyReviewInput'}
            example: {accept: true, reason: seen in the register myself, revision: 0}
      responses:
        '200':
          description: Decided.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FamilyReviewed'}
              example: {number: 1, status: accepted, version: wa-3+1, revision: 1, index: 43, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications:
    get:
      operationId: listAdjudications
      tags: [adjudications]
      summary: List the records of leads, including the second line's queue
      description: |
        Without `since`, the newest change comes first. Send `next` as `before` to get the next
        page. With `since`, the answer has the changes from that position on, the oldest first. Send
        `next` as the next `since`. With `wait`, the answer comes as soon as there is a change, or
        is empty when the time is up. A client that was disconnected continues from its last
        position and misses nothing. Start with the `place` of the newest record, or with `0.0`.

        Records with `discreet` were never shown to the first line: the traveller is,
        or was, at that post, and must not notice. The answer is this node's copy.
      x-permission: verdicts.read
      x-audit: read
      x-locked-screen: true
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - name: status
          in: query
          description: Only records with this status; `possible` is the queue of the second line.
          schema: {$ref: '#/components/schemas/Verdict'}
        - name: post
          in: query
          description: Only the records of this post, whatever the case, accents and spacing of its name.
          schema: {type: string, maxLength: 200}
        - name: attention
          in: query
          description: Only records with `attention` that changed in the last 30 days.
          schema: {type: boolean}
        - &onEntry
          name: entry_id
          in: query
          description: Only those on this entry.
          schema: {$ref: '#/components/schemas/EntryId'}
        - name: since
          in: query
          description: Changes behind this place.
          schema: {$ref: '#/components/schemas/ChangePlace'}
        - name: before
          in: query
          description: Without `since`, changes before this place.
          schema: {$ref: '#/components/schemas/ChangePlace'}
        - name: wait
          in: query
          description: Seconds to wait for something to list.
          schema: {type: integer, minimum: 0, maximum: 50, default: 0}
        - {name: ticket, in: query, description: 'Only the records of that stop, among those that changed in the last 30 days.', schema: {$ref: '#/components/schemas/Ticket'}}
        - name: against_face
          in: query
          description: Only records on which somebody has confirmed although the face differed, even if that was taken back.
          schema: {type: boolean, x-go-type-skip-optional-pointer: false}
        - name: at_post
          in: query
          description: Only the open leads and hits of travellers who are still at a post, among those that changed in the last 30 days.
          schema: {type: boolean}
        - name: sort
          in: query
          description: |
            Lists one record of each stop, with the `total`; a minus sign reverses the order. Without `status` or a search, these
            are the decided stops. A search finds a ticket of any age, a case reference or a post.
          schema: {type: string, pattern: '^-?(searched_at|ticket|post)$'}
        - name: changed_within
          in: query
          description: With `sort`, only records that changed in the last so many days. 0 stands for no bound.
          schema: {type: integer, minimum: 0, maximum: 3660}
        - {$ref: '#/components/parameters/Offset'}
        - {$ref: '#/components/parameters/Search'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AdjudicationList'}
              example:
                items:
                  - &adjudicationExample {id: SEN-0192f0c1-6666-8abc-8def-0123456789ab, entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, revision: 1, action: arrest, status: possible, awaits: true, discreet: false, query_id: 0192f0c1-2222-7abc-8def-0123456789ab, band: strong, carried_by: [face, name], searched_at: '2026-11-24T10:00:00Z', searched_by: 0192f0c1-4444-7abc-8def-0123456789ab, node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, post: Rosso, opened_at: '2026-11-24T10:01:00Z', changed_at: '2026-11-24T10:01:00Z', keep_until: '2027-11-24T10:01:00Z', steps: [{verdict: confirmed, grounds: [face_compared, interview], by: 0192f0c1-4444-7abc-8def-0123456789ab, role: officer, post: Rosso, at: '2026-11-24T10:01:00Z', kept: false, late: false}], place: '43.1'}
                next: '43.1'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: giveVerdict
      tags: [adjudications]
      summary: Give a verdict on a candidate of a lead
      description: |
        The account that got the lead sends the lead's `receipt`, and one of its candidates as `entry_id`. `possible`
        passes the traveller on to the second line, with all the leads of the search. A candidate that is `confirmed` is
        a hit; where the entry asks to hold, refuse or search the person, or to take a document, two people must
        confirm, one of them of the second line (`awaits`). The same account does not count twice (403 `same_person`).
        An API key can only give `possible`, on an undecided lead of its own search (otherwise 403 `people_only`).
        `advice` says what to do next.

        A reported document is referred and decided in the same way, with the `report_id` of the lead's finding as
        `entry_id`. `confirmed` then says that it is the reported document, `not_same_person` that it is a different
        document.

        A post that is cut off keeps the verdict, says so (`kept`), and sends it on when
        the link is back, with the time at which it was given. It counts at that post at once.
        If others have decided the opposite by then, the record opens again with a `conflict`.
      x-permission: verdicts.give
      x-audit: write
      x-change: undone by decideAdjudication
      x-max-body: 32768
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerdictInput'}
            example: {receipt: 3q2-7w, entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, verdict: not_same_person, grounds: [face_compared, document_examined]}
      responses: &verdictResponses
        '200':
          description: On a quorum, or kept on this node's disk.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VerdictTaken'}
              example: {id: SEN-0192f0c1-6666-8abc-8def-0123456789ab, status: not_same_person, awaits: false, kept: false, index: 43, replayed: false, advice: {fr: "Ce n'est pas cette personne. S'il reste une autre piste ou un document signalé, voyez-les d'abord. Sinon, présentez vos excuses et poursuivez le contrôle normal.", en: 'Not this person. If there is another lead or a reported document, see to it first. If not, apologise and go on with the normal check.', pt: 'Não é esta pessoa. Se houver outra pista ou um documento assinalado, trate-os primeiro. Senão, peça desculpa e prossiga o controlo normal.'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/stream:
    get:
      operationId: followAdjudications
      tags: [adjudications]
      summary: Follow changes of records as a stream of events
      description: |
        Returns server-sent events. Each change of a record is the `data` of a message, with its
        `place` as the event's `id`, oldest change first. A client that was disconnected sends the
        last id as `Last-Event-ID`, as browsers do by themselves, or as `since`, and misses nothing.
        An event `still` says every 15 seconds that the link works. Such an event also opens the
        stream, and its `id` is the place reached. A record may come twice. The answer ends after a
        minute: connect again from the last place. It ends at once when the session or key ends, or
        the account's role, post or service changes. The records are this node's copy; each message
        is in the audit log before it leaves.
      x-permission: verdicts.read
      x-audit: read
      x-locked-screen: true
      parameters:
        - name: since
          in: query
          description: Changes behind this place; absent, those from now on.
          schema: {$ref: '#/components/schemas/ChangePlace'}
        - name: Last-Event-ID
          in: header
          description: The same, and more recent.
          schema: {$ref: '#/components/schemas/ChangePlace'}
      responses:
        '200':
          description: Events, each with an Adjudication as JSON.
          headers: *stampHeaders
          content:
            text/event-stream:
              schema: {type: string}
              example: "id: 43.1\ndata: {}\n\n"
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
  /v1/adjudications/{adjudication}:
    get:
      operationId: getAdjudication
      tags: [adjudications]
      summary: Read the record of one lead
      description: Returns every verdict with its author, time, post and grounds, from this node's copy.
      x-permission: verdicts.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: The record.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Adjudication'}
              example: *adjudicationExample
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/{adjudication}/verdicts:
    post:
      operationId: decideAdjudication
      tags: [adjudications]
      summary: Give the second line's verdict on a record
      description: |
        Works like `giveVerdict`, on an existing record. The verdict `possible` reopens a decided
        record, and the earlier verdicts stay in the record.

        With `split` it takes a wrong `same_as` back instead. The record's search gets a ticket of its own, and each traveller loses
        the verdicts and the custody that he had only from the other.
      x-permission: verdicts.decide
      x-audit: write
      x-change: undone by decideAdjudication
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DecisionInput'}
            example: {verdict: confirmed, grounds: [fingerprints]}
      responses: *verdictResponses

  /v1/adjudications/{adjudication}/attachment:
    put:
      operationId: attachTraveller
      tags: [adjudications]
      summary: Send the traveller's photo and data with a referral
      description: |
        The account that searched sends this request after it has referred the candidate. `token` is
        the `attach_token` from the answer to that verdict. The referral is valid even if this
        request fails. A record keeps its first attachment, so the request may be repeated.

        The attachment is one sealed file on this node, also while the node is cut off; an edge post
        hands it to its home. It enters no log, snapshot or feed. It is erased at the decision,
        unless the hit is confirmed: then voters and backups keep it as long as the record. Without a
        decision, it is erased 72 hours after the search. From then on the answer is 409.
      x-permission: verdicts.give
      x-audit: write
      x-change: undone by correctTraveller
      x-max-body: 44040192
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AttachmentInput'}
            example:
              token: 3q2-7w
              traveller: &travellerExample {names: [ERIKSSON ANNA MARIA], birth: '1974-08-12', documents: [{number: L898902C3, issuer: UTO}]}
      responses:
        '204':
          description: On this node's disk.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    get:
      operationId: getAttachment
      tags: [adjudications]
      summary: Read the traveller's photo and data from a referral
      description: |
        Only people can read an attachment; API keys cannot. An officer sees only a traveller who is still at his own post, and
        of the entry only the names and births, when he is asked to confirm. This node fetches the attachment from the node that
        stores it, and keeps no copy. If there is no attachment, `state` says why.
      x-permission: verdicts.give
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
      responses:
        '200':
          description: The attachment, or why there is none.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Attachment'}
              example: {state: present, keep_until: '2026-11-27T10:00:00Z', traveller: *travellerExample}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/{adjudication}/attachment/correction:
    put:
      operationId: correctTraveller
      tags: [adjudications]
      summary: Correct the traveller's data, or add the second line's photo
      description: |
        Only people of the second line can make a correction. Send all of the traveller's data as they should read, or photos
        alone to leave the data as they are. A photo replaces the earlier photo of the same kind. What the officer sent is kept
        as `original`. The correction is stored and erased with the attachment: 409 once that is erased, and 503 while its node
        does not answer.
      x-permission: verdicts.decide
      x-audit: write
      x-change: undone by correctTraveller
      x-max-body: 44040192
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CorrectionInput'}
            example: {traveller: *travellerExample}
      responses:
        '204':
          description: On the disk of the node that holds the attachment.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/stops/{adjudication}/freed:
    post:
      operationId: noteFreed
      tags: [adjudications]
      summary: Say that a person who was handed over on your entry is free again
      description: |
        Vigie knows nothing of a person after his handover. The owner of the entry can say that he is free, as on bail. His next stop
        then raises no question. The id is that of a stop in the case, here or abroad. A stop without a handover gets 409.
      x-permission: entries.write
      x-audit: write
      x-change: undone by noteFreed
      x-max-body: 2048
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FreedomInput'}
            example: {reason: 'on bail, says the prosecutor'}
      responses: &stopWritten
        '200':
          description: On a quorum, or kept on this node's disk.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClearanceWritten'}
              example: {id: SEN-0192f0c1-6666-8abc-8def-0123456789ab, index: 44, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/sightings:
    post:
      operationId: noteSighting
      tags: [adjudications]
      summary: Note that a listed boat, vehicle or phone was at the post
      description: |
        The sighting stands in the owner's case with the note and the traveller, both of which are optional. It identifies nobody and
        supports no measure. It is kept for a year, and the traveller no longer than the entry. Another country's owner gets neither the
        note nor the traveller. A post that is cut off keeps the sighting, and sends it later. Sending it again changes nothing.
      x-permission: verdicts.give
      x-audit: write
      x-change: harmless
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SightingInput'}
            example: {receipt: 3q2-7w, note: towards Kayes, traveller: {names: [Modou Fall]}}
      responses: *stopWritten

  /v1/adjudications/{adjudication}/follow-ups:
    post:
      operationId: addFollowUp
      tags: [adjudications]
      summary: Record a measure, such as an arrest, after a confirmed hit
      description: |
        A person records a measure on a hit, or on a traveller who must be released. A hit takes up to ten measures, such
        as an arrest and then a handover. Repeating the last one changes nothing. The
        record's `instruction` lists the measures that are allowed. Any other measure gets 409: `entry_ended`,
        `may_have_expired`, `not_confirmed`, or `measure_not_allowed` if the entry's action does not allow it.

        An officer records measures on the referrals of his own post, and a release only when it is ordered. Every measure
        except an arrest needs access to all records that keep the traveller (else 403 `not_shared`).

        A measure that is marked `in_error` leaves `follow_ups` and stays in `view.custody`. An officer marks only his own.
      x-permission: verdicts.give
      x-audit: write
      x-change: undone by addFollowUp
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FollowUpInput'}
            example: {measure: handed_over}
      responses:
        '200':
          description: On a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClearanceWritten'}
              example: {id: SEN-0192f0c1-6666-8abc-8def-0123456789ab, index: 44, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/{adjudication}/handover:
    get:
      operationId: getHandover
      tags: [adjudications]
      summary: Get the page that goes with a person who is handed over
      description: |
        Returns one A4 page to print. Only people can get it, and only for a confirmed hit on a person
        (otherwise 409). Its digests also appear in the signed file for the court. The page says what it
        lacks, and if the entry has changed or ended since. The disclosure is audited with its
        recipient. An officer gets it for the referrals of his own post.
      x-permission: verdicts.give
      x-audit: export
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - name: recipient
          in: query
          required: true
          description: The office that gets the page.
          schema: {type: string, minLength: 3, maxLength: 200}
          example: Parquet
        - name: language
          in: query
          description: The page's language.
          schema: {type: string, enum: [fr, en, pt], default: fr}
      responses:
        '200':
          description: The page, with its photos embedded.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            text/html:
              schema: {type: string}
              example: (a page)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/skipped-leads:
    post:
      operationId: skipLead
      tags: [adjudications]
      summary: Report that a lead got no verdict, or a question no answer
      description: |
        Opens a record with `attention: skipped` for each candidate or reported document that has no
        record. For a question, send the lead's `question_receipt` as `receipt`, and no `entry_ids`.
        The record contains nothing about the traveller. A node that is cut off sends it on later, and
        repeating the request changes nothing.
      x-permission: verdicts.give
      x-audit: write
      x-change: undone by giveVerdict
      x-locked-screen: true
      x-max-body: 32768
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SkipInput'}
            example: {receipt: 3q2-7w, entry_ids: [SEN-0192f0c1-3333-7abc-8def-0123456789ab]}
      responses:
        '204':
          description: On this node's disk.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/referrals:
    get:
      operationId: listMyReferrals
      tags: [adjudications]
      summary: List the results of your own referrals
      description: |
        Returns the records that were opened by verdicts on your own leads. A person also gets the records that
        colleagues at the post referred. The last change comes first, 200 at most. Open records stay for 72 hours,
        whatever `hours` says. To follow them live, send the last answer's `version` as `seen`, with `wait`. Discreet
        leads are never listed, and change neither `version` nor when the answer comes.
      x-permission: verdicts.give
      x-audit: read
      x-locked-screen: true
      parameters:
        - &shiftHours
          name: hours
          in: query
          description: How many hours to look back.
          schema: {type: integer, minimum: 1, maximum: 72, default: 12}
        - name: seen
          in: query
          description: The `version` that the client has.
          schema: {type: string, maxLength: 64}
        - name: wait
          in: query
          description: Seconds to wait for another version than `seen`.
          schema: {type: integer, minimum: 0, maximum: 50, default: 0}
      responses:
        '200':
          description: The referrals.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferralList'}
              example: {items: [], version: 4f53cda18c2baa0c, current: true}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/me/shift:
    get:
      operationId: getMyShift
      tags: [adjudications]
      summary: Count your own checks
      description: Counts your searches in this node's audit log, by the outcome that you were shown.
      x-permission: verdicts.give
      x-audit: read
      parameters:
        - *shiftHours
      responses:
        '200':
          description: The counts.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shift'}
              example: {since: '2026-11-24T06:00:00Z', searches: 212, alerts: 3}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/{adjudication}/clearance:
    post:
      operationId: clearTraveller
      tags: [adjudications]
      summary: Clear a traveller who is not the wanted person
      description: |
        Use this operation after the verdict `not_same_person`, so that the traveller is not stopped again for this entry. Get
        the traveller's agreement first. When a person shows one of these documents, the lead leaves the entry out, unless the
        face matches the entry. The lead also says when the traveller was cleared (`cleared`). If the entry has a photo, the
        officer is first asked to take a photo. The document numbers are stored as hashes with their own salt, until the end date
        and for a year at most.

        `misused_identity`: the wanted person uses the traveller's name or document. Then the candidate is left out of the
        traveller's leads altogether, but only when a photo was searched and the face differs from the entry's face.

        The caller's service must see the entry's identity and documents (else 403). A clearance never covers a document that the
        entry lists, now (422 `listed_document`) or later, unless an administrator of the owner gives it with `misused_identity`.
        An edge post passes its appointed supervisors' clearances to its home, and needs the link for that. A clearance ends when
        the record is opened again, and when a change contradicts the entry's identity.
      x-permission: verdicts.decide
      x-audit: write
      x-change: undone by withdrawClearance
      x-max-body: 8192
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClearanceInput'}
            example: {documents: [A00123456], until: '2027-06-30T00:00:00Z', reason: stopped twice for a resemblance}
      responses: &clearanceResponses
        '200':
          description: On a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClearanceWritten'}
              example: {id: SEN-0192f0c1-6666-8abc-8def-0123456789ab, index: 44, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/adjudications/{adjudication}/clearance/withdraw:
    post:
      operationId: withdrawClearance
      tags: [adjudications]
      summary: Revoke a clearance
      description: |
        Use this operation if the traveller asks for it, or if the clearance was wrong. The stored hashes of
        the documents are deleted.
      x-permission: verdicts.decide
      x-audit: write
      x-change: undone by clearTraveller
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClearanceWithdrawal'}
            example: {reason: at the traveller's wish}
      responses: *clearanceResponses

  /v1/adjudications/{adjudication}/dossier:
    post:
      operationId: exportDossier
      tags: [adjudications]
      summary: Export the signed file on a hit for a court
      description: |
        Returns a ZIP archive, signed by the node that answers. It contains the entry as it was at
        the search, the verdicts, the audit events, the versions, and the meaning of the face score.
        `dossier.html` is for people, and `dossier.json` is for programs. Every audit event comes
        with the proof that it was in its node's log, and the other nodes sign that they remember
        the same logs. `vigie audit verify FILE` checks it all without a network.

        The header `X-Vigie-Incomplete` is there if the file lacks audit events. It is a query
        string of `REASON=MACHINE`, with the reasons of `AuditGap` and `no_search`.

        All members are asked for their logs; a voter reads the others from its copies. Of a
        partner's entry it has the extract that was compared. Templates are never included. The
        file has the referred traveller too, if the hit is confirmed. The disclosure is audited with
        its recipient. Only a person can export: an API key gets 403 `people_only`. A record that is
        not a hit gives 409 `not_confirmed`, unless `unconfirmed` is set.
      x-permission: evidence.export
      x-fresh-proof: true
      x-audit: export
      x-change: harmless
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Disclosure'}
            example: {recipient: 'Tribunal de grande instance de Dakar, 3e cabinet', reason: requisition 112/2026}
      responses:
        '200':
          description: The archive.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (an archive)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/stops:
    get:
      operationId: listStops
      tags: [adjudications]
      summary: List the travellers who wait or are held because of your entries
      description: |
        Returns the travellers who wait for a decision or are held on an entry of the caller's service, here or as partners have
        reported. It lists the last 30 days, and older arrests. A post that is cut off may hold somebody who is not listed. Whoever
        was handed over on an entry that has ended since is listed only with `entry_id`.
      x-permission: entries.write
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
        - name: entry_id
          in: query
          description: Only those on this entry.
          schema: {$ref: '#/components/schemas/EntryId'}
        - {name: ticket, in: query, description: 'Only those with this ticket.', schema: {$ref: '#/components/schemas/Ticket'}}
        - name: partner
          in: query
          description: Before removing this partner, list instead whom either country keeps on the other's entries, of any service.
          schema: {type: string, pattern: '^([A-Z]{3})?$'}
        - name: edge_post
          in: query
          description: Before removing this edge post, list instead who waits or is held there, on anybody's entries.
          schema: {type: string, maxLength: 64}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StopList'}
              example:
                items:
                  - id: SEN-0192f0c1-6666-8abc-8def-0123456789ab
                    entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    at: '2026-12-23T10:00:00Z'
                    held: true
                    task: true
                    measure: arrested
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/clearances:
    get:
      operationId: listClearances
      tags: [adjudications]
      summary: List the clearances of travellers
      description: |
        Returns the clearances that have not expired, on entries that the caller may read, with those that partners have reported
        on this country's entries. `withdrawClearance` revokes a clearance by its `id`; a partner does so when the next step of
        the feed arrives.
      x-permission: cases.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
        - name: entry_id
          in: query
          description: Only those on this entry.
          schema: {$ref: '#/components/schemas/EntryId'}
        - name: origin
          in: query
          description: Only those on this country's entries.
          schema: {$ref: '#/components/schemas/Country'}
        - name: limit
          in: query
          description: Only so many of the newest. Without it, all are listed.
          schema: {type: integer, minimum: 1, maximum: 100000}
        - name: seen
          in: query
          description: The `version` of an earlier answer. While the list is the same, the answer has no items and logs nothing.
          schema: {type: string, maxLength: 64}
      responses:
        '200':
          description: As this node has it.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClearanceList'}
              example:
                items:
                  - id: SEN-0192f0c1-6666-8abc-8def-0123456789ab
                    entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab
                    at: '2026-12-23T10:00:00Z'
                    until: '2027-06-30T00:00:00Z'
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/hit-reports:
    get:
      operationId: listHitReports
      tags: [adjudications]
      summary: List the hit reports received from partners and sent to them
      description: |
        `received` marks a partner's report on an entry of this country, which you must acknowledge.
        `sent` marks this country's report on a partner's entry, which is sent automatically when a
        record is decided or reopened. A report contains nothing about the traveller. It travels
        with the feed to the partner, and waits when the feed waits. Reports that are not
        acknowledged come first, the oldest first.
      x-permission: verdicts.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
        - {$ref: '#/components/parameters/Limit'}
        - name: waiting
          in: query
          description: Only those that were not acknowledged.
          schema: {type: boolean, default: false}
        - *onEntry
        - {$ref: '#/components/parameters/Offset'}
      responses:
        '200':
          description: The reports.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HitReportList'}
              example:
                items:
                  - {id: MLI-0192f0c1-6666-8abc-8def-0123456789ab, direction: received, partner: MLI, entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, verdict: confirmed, post: Diboli, at: '2026-11-24T10:01:00Z', officer: 5d1f0c77a0b3, created_at: '2026-11-24T10:01:02Z', due: '2026-11-24T22:01:02Z', late: false}
                truncated: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/hit-reports/{adjudication}/acknowledge:
    post:
      operationId: acknowledgeHitReport
      tags: [adjudications]
      summary: Tell a partner that its report was read
      description: The partner sees the time, and a pseudonym of the reader. A verdict that changes has to be acknowledged again.
      x-permission: verdicts.decide
      x-audit: write
      x-change: harmless
      parameters:
        - {$ref: '#/components/parameters/AdjudicationId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses: *clearanceResponses

  /v1/previews:
    post:
      operationId: previewChange
      tags: [entries]
      summary: Find out what a sweeping change would cost, without making it
      description: |
        The dry run of every operation that is marked `x-change: previewed`. Give one change; you need the permission of its
        operation too. The node makes the change in a draft that is never committed. The answer counts what would differ, and names who
        waits or is held on that. A change that would be refused gets the same problem here.

        The operation itself answers with the same `cost`, if there is one. An answer without a body has it in the header
        `X-Vigie-Cost`, as JSON, with all stops counted in `hidden_stops`.
      x-permission: entries.write
      x-audit: read
      x-change: harmless
      x-max-body: 131072
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PlannedChange'}
            example: {undo_import: import-20261123-1a2b3c4d}
      responses:
        '200':
          description: The cost.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cost'}
              example: {effects: [{kind: unlisted, count: 300}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/inventory:
    get:
      operationId: getInventory
      tags: [audit]
      summary: Count the data that is held, and list who gets it
      description: The facts for a data protection authority. They name no traveller, listed person or member of staff.
      x-permission: audit.read
      x-audit: read
      responses:
        '200':
          description: The inventory.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Inventory'}
              example: {accounts: {officer: 40}, by_legal_basis: {warrant: 12}, by_age: [9, 3], policy: {revision: 0, grants: [],
                caveats: []}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/inventory/report:
    get:
      operationId: getPrivacyReport
      tags: [audit]
      summary: Write the report for the data protection authority
      description: |
        Returns the page of `vigie dossier privacy`, in French, from the settings in force. The parameters are the facts that no
        node knows. The page marks those that are missing, and the node keeps none.
      x-permission: audit.read
      x-audit: read
      parameters:
        - {name: controller, in: query, description: 'Who is responsible: office and address.', schema: {type: string, maxLength: 300}}
        - {name: contact, in: query, description: 'Where people can write about their data.', schema: {type: string, maxLength: 300}}
        - {name: authorisation, in: query, description: 'The number of the authorisation or declaration.', schema: {type: string, maxLength: 300}}
        - {name: processors, in: query, description: 'The companies that have access to the machines.', schema: {type: string, maxLength: 300}}
      responses:
        '200':
          description: The page.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            text/html:
              schema: {type: string}
              example: (a page)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/erasures:
    get:
      operationId: listErasures
      tags: [audit]
      summary: List the erased items
      description: |
        Returns a note for each erased item, without its content, in the order of the ids.
        `traces_on` names the nodes whose log, snapshots or history may still contain the item,
        according to their last report.
      x-permission: audit.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: One page.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ErasureList'}
              example:
                items:
                  - {record: SEN-0192f0c1-3333-7abc-8def-0123456789ab, kind: entry, erased_at: '2026-11-23T10:00:00Z', erased_by: node, reason: ended more than 720h0m0s ago, index: 812, revision: 3, traces_on: [dakar-2]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

    post:
      operationId: eraseRecords
      tags: [entries]
      summary: Permanently erase entries and reported documents that have ended
      description: |
        Erases withdrawn or expired items on all nodes, with their photos. Give up to 256 ids, or
        set `ended` to erase all items that ended longer ago than `retention.ended`. Each item that
        has not ended is refused separately. A note without content remains (`GET /v1/erasures`).
      x-permission: entries.decide
      x-audit: write
      x-change: previewed
      x-max-body: 32768
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ErasureInput'}
            example: {records: [SEN-0192f0c1-3333-7abc-8def-0123456789ab], reason: court order 12/2026}
      responses:
        '200':
          description: What was erased.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ErasureReport'}
              example: {erased: 1, refused: []}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/incidents:
    get:
      operationId: listIncidents
      tags: [cases]
      summary: List the incidents and their deadlines
      description: |
        An incident means that data was, or may have been, lost, or seen or changed without
        permission. Once somebody notices it, you have 72 hours to tell the data protection
        authority, or to record why nobody is at risk. Incidents with an open deadline come first. A
        node opens an incident automatically when an account browses the list too much (`watch`).
      x-permission: incidents.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
      responses: &caseList
        '200':
          description: All of them.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CaseList'}
              example:
                items:
                  - &incidentExample {id: I-2026-0001, kind: incident, title: a tablet was stolen at Rosso, known_at: '2026-11-24T08:00:00Z', due: '2026-11-27T08:00:00Z', late: false, open: true, steps: [{act: note, text: signed in as an officer, by: 0192f0c1-4444-7abc-8def-0123456789ab, at: '2026-11-24T08:10:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: openIncident
      tags: [cases]
      summary: Record an incident
      description: The 72 hours start at `known_at`, even if the incident is recorded later. Only a person can record an incident.
      x-permission: incidents.manage
      x-audit: write
      x-change: undone by addIncidentStep
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/IncidentInput'}
            example: {title: a tablet was stolen at Rosso, known_at: '2026-11-24T08:00:00Z', text: signed in as an officer}
      responses: &caseWritten
        '200':
          description: On a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
            Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CaseWritten'}
              example: {id: I-2026-0001, index: 44, replayed: false}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/incidents/{case}/steps:
    post:
      operationId: addIncidentStep
      tags: [cases]
      summary: Record what was done about an incident
      description: |
        Two steps meet the deadline: `notified` (you told the authority) and `harmless` (you explain why
        nobody is at risk). The incident can then be `closed`, and nothing can be added after that. If a
        node opened the incident about an account, that account cannot call it harmless or close it (403
        `same_person`).
      x-permission: incidents.manage
      x-audit: write
      x-change: undone by addIncidentStep
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/CaseId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CaseStepInput'}
            example: {act: notified, text: letter 12 to the CDP}
      responses: *caseWritten

  /v1/webhooks:
    get:
      operationId: listWebhooks
      tags: [adjudications]
      summary: List the webhooks and their delivery problems
      description: Returns each receiver's progress, and why it did not accept a message. This information is updated every 30 seconds.
      x-permission: webhooks.manage
      x-audit: none
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: All of them, without their secrets.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
              example: {items: [{name: command-room, url: 'https://alerts.example/vigie', by: 0192f0c1-4444-7abc-8def-0123456789ab, at: '2026-12-23T08:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/webhooks/{webhook}:
    put:
      operationId: setWebhook
      tags: [adjudications]
      summary: Add a webhook, or change its address and secret
      description: |
        Whenever a record of `/v1/adjudications` changes, including the record of a discreet lead, the address gets a message
        within seconds, from the leader node. The message contains the record's id, its status and the post, but no name,
        face or entry:

            {"type": "adjudication.possible", "timestamp": "2026-12-23T08:00:00Z",
             "data": {"id": "SEN-…", "awaits": false, "discreet": true, "post": "rosso"}}

        `data.order` is the order of the record's instruction. For `release`, `call_owner`, `hand_over` and
        `other_lead` it also ends the type, as in `adjudication.release`. `data.ticket` names the stop.
        Once the entry has ended, `data.ended` and
        `data.end_kind` say how, and a case that is over has the type `adjudication.closed`.
        `data.measure` is the measure that was recorded last: `arrested`, `refused`, `handed_over` or `released`. It takes
        the place of `confirmed` in the type, as in `adjudication.released`.
        `data.skipped` marks a lead that got no verdict.
        When a partner reports on an entry of this country, the type is `hit_report.` and its verdict,
        `data.partner` is its country, and `GET /v1/hit-reports` lists the id.

        Messages are signed according to [Standard Webhooks](https://www.standardwebhooks.com), with the secret in this
        answer. The secret is shown once. Setting a webhook again creates a new secret, and both secrets sign for 24 hours. A
        message is delivered if the receiver answers 2xx within 20 seconds. Otherwise it is retried at growing intervals of
        up to five minutes, or after `Retry-After` (an hour at most). 410 disables the webhook until it is set again; it then
        continues where it stopped.

        A message gives the state of its record at the time of sending, so that no outdated order arrives. Changes within a
        second, or during an outage, come as one message, whose `data.steps` lists every `verdict` and `measure` so far with
        its time (`at`); `void` marks a verdict that does not count. The last state of each record comes at least once, and a
        repeated message has the same `webhook-id`. Messages come in order, with one exception. If a message keeps failing
        while the receiver accepts a later message, the failing message is set aside and retried from time to time.

        Only a webhook that the setting `alarm.webhooks` names also gets the alarm, with the types `task.begun`, `task.ended`
        and, once a day, `alive`. `data` has the `code`, `subject` and `level` of the `Task`, its `title` and `remedy` in
        `alarm.language`, and an `id` that its beginning and its end share. These are retried every minute, in their order.
      x-permission: webhooks.manage
      x-audit: policy
      x-change: undone by setWebhook
      x-max-body: 65536
      parameters:
        - {$ref: '#/components/parameters/WebhookName'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookInput'}
            example: {url: 'https://alerts.example/vigie'}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookWritten'}
              example: {name: command-room, secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw, index: 45}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    delete:
      operationId: removeWebhook
      tags: [adjudications]
      summary: Remove a webhook
      description: Messages that the receiver has not accepted yet are not sent.
      x-permission: webhooks.manage
      x-audit: policy
      x-change: undone by setWebhook
      parameters:
        - {$ref: '#/components/parameters/WebhookName'}
      responses:
        '204':
          description: Removed.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/webhooks/{webhook}/secret:
    post:
      operationId: rotateWebhookSecret
      tags: [adjudications]
      summary: Replace the secret of a webhook
      description: Sets the webhook again with its present address and certificates.
      x-permission: webhooks.manage
      x-audit: policy
      x-change: undone by setWebhook
      parameters:
        - {$ref: '#/components/parameters/WebhookName'}
      responses:
        '200':
          description: Written on a quorum.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookWritten'}
              example: {name: command-room, secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw, index: 46, former_secret_until: '2026-12-24T08:00:00Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/webhooks/{webhook}/set-aside:
    delete:
      operationId: clearWebhook
      tags: [adjudications]
      summary: Discard the messages that were set aside
      description: The messages are not sent again, and the warning about them ends. Their records stay.
      x-permission: webhooks.manage
      x-audit: policy
      x-change: previewed
      parameters:
        - {$ref: '#/components/parameters/WebhookName'}
      responses:
        '204':
          description: Given up.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/webhooks/{webhook}/test:
    post:
      operationId: testWebhook
      tags: [adjudications]
      summary: Send a test message to a webhook
      description: The node that answers sends a message of type `test`. If the delivery fails, `fault` says why.
      x-permission: webhooks.manage
      x-audit: policy
      x-change: harmless
      parameters:
        - {$ref: '#/components/parameters/WebhookName'}
      responses:
        '200':
          description: It was tried.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookTested'}
              example: {taken: false, fault: unreachable}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/alarm/test:
    post:
      operationId: testAlarm
      tags: [cluster]
      summary: Send a test to everybody who gets the alarm
      description: The node that answers sends it to each address in the setting `alarm.to`, and to each webhook in `alarm.webhooks`.
      x-permission: cluster.manage
      x-audit: policy
      x-change: harmless
      responses:
        '200':
          description: It was tried.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlarmTrials'}
              example: {items: [{receiver: chef@police.example}, {receiver: webhook command-room, fault: unreachable}]}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/canaries:
    get:
      operationId: listCanaries
      tags: [cases]
      summary: List the decoy entries that expose browsing
      description: |
        A decoy (canary) is an entry for an invented person. Only somebody who browses the list will
        find it in a search or open it, so an incident is then opened. Seeing it on a page of the
        whole list does not count.
      x-permission: canaries.manage
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
      responses:
        '200':
          description: All of them.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CanaryList'}
              example: {items: [{entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, reason: made up for this, by: 0192f0c1-4444-7abc-8def-0123456789ab, at: '2026-11-24T08:00:00Z'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}
    post:
      operationId: markCanary
      tags: [cases]
      summary: Mark an entry as a decoy, or remove the mark
      description: |
        Add an entry for an invented person, with a name that nobody has, and mark it. Only accounts that
        may list the decoys can tell which entries are marked.
      x-permission: canaries.manage
      x-audit: policy
      x-change: undone by markCanary
      x-max-body: 4096
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CanaryInput'}
            example: {entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, reason: made up for this}
      responses: *caseWritten

  /v1/subject-requests:
    get:
      operationId: listSubjectRequests
      tags: [cases]
      summary: List people's requests about their own data
      description: Requests with an open deadline come first.
      x-permission: requests.manage
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/MinIndex'}
      responses: *caseList
    post:
      operationId: openSubjectRequest
      tags: [cases]
      summary: Record a request for access, rectification or erasure
      description: |
        Stores the request encrypted, with the requester's data, the proof of identity and the
        deadline. The deadline is 30 days after the request arrived, unless `due` sets another date
        (92 days at most). The request is deleted a year after it is closed.
      x-permission: requests.manage
      x-audit: write
      x-change: undone by addSubjectRequestStep
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SubjectRequestInput'}
            example: {kind: access, title: by letter, received_at: '2026-11-24T08:00:00Z', claimant: {names: [{full: Mamadou Diallo}], birth: {date: '1984-05-17'}, documents: [{type: passport, number: O00012345, issuer: GIN}], contact: 'BP 12, Dakar', proof: passport shown at the counter}}
      responses: *caseWritten

  /v1/subject-requests/{case}/steps:
    post:
      operationId: addSubjectRequestStep
      tags: [cases]
      summary: Record what was done about a request
      description: |
        `answered` meets the deadline and takes `reply`: `restricted` says the same to everybody, listed or
        not; `disclosed` needs the reason in `text`. `extended` takes a later `due`.
      x-permission: requests.manage
      x-audit: write
      x-change: undone by addSubjectRequestStep
      x-max-body: 16384
      parameters:
        - {$ref: '#/components/parameters/CaseId'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CaseStepInput'}
            example: {act: answered, reply: restricted, text: letter of 2026-12-02}
      responses: *caseWritten

  /v1/subject-requests/{case}/search:
    post:
      operationId: searchForSubject
      tags: [cases]
      summary: Search for the data that is stored about a requester
      description: |
        Searches by the names, birth and documents of the request, and by photos of the requester,
        if there are any. The photos are not kept. The answer is a lead like any other: a person
        decides whether an entry is about the requester. Drafts, suspended and ended entries are
        compared too, though they match no traveller: see `status`. The request notes which entries
        came up.
      x-permission: requests.manage
      x-audit: search
      x-change: harmless
      x-max-body: 8388608
      parameters:
        - {$ref: '#/components/parameters/CaseId'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SubjectSearch'}
            example: {}
      responses:
        '200':
          description: What may be about them.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lead'}
              example: *leadExample
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '408': {$ref: '#/components/responses/Timeout'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/today:
    get:
      operationId: getToday
      tags: [statistics]
      summary: Count the searches, leads, referrals and hits of the last 24 hours
      description: |
        Returns exact counts per post and hour, over all nodes, for the current hour and the 23 before it. They are
        for supervisors and administrators of the service that runs the cluster, and not for publication. A referral
        or a hit counts in the hour of its search. Discreet leads and verdicts on reported documents are not counted,
        nor are records that the reader may not see.

        It can be polled: each node decodes only its new audit events, and no leader is needed. A member is
        waited for up to five seconds; `missing` names whatever could not be counted.

        A caller who may write entries also gets `tasks`: those of `listStops` that wait for the owner, without names.
      x-permission: statistics.exact
      x-audit: read
      responses:
        '200':
          description: The numbers. The example shows only one of the 24 hours.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Today'}
              example:
                since: '2026-11-27T10:00:00Z'
                counted_at: '2026-11-28T09:12:00Z'
                all: {searches_complete: false, verdicts_complete: true, total: {referrals: 1, hits: 0}, hours: [{referrals: 1, hits: 0}]}
                posts:
                  - {post: kidira, searches_complete: false, verdicts_complete: true, total: {referrals: 1, hits: 0}, hours: [{referrals: 1, hits: 0}]}
                missing:
                  - {name: kidira, reason: edge_post, searches: true, verdicts: false, heard_at: '2026-11-28T09:11:30Z'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/statistics:
    get:
      operationId: getStatistics
      tags: [statistics]
      summary: Count the searches, leads and verdicts per post, service and month
      description: |
        Returns totals over all nodes, without personal data. You can publish them once a period is
        over. Every number is rounded to a multiple of `rounded_to`, so that 0, 1 and 2 are 0; sums
        are rounded separately, and may differ from the sum of the rows. Times are left out for 7
        candidates or fewer.

        Searches are counted in the audit log of the node that answered them. Each node that can be
        reached is asked for its latest searches. For the other nodes, `nodes` says until when their
        searches are counted; the rest is added when they return. Data that is deleted later, such
        as the record of a verdict, stays counted.
      x-permission: statistics.read
      x-audit: read
      parameters:
        - name: since
          in: query
          description: The first month, UTC; by default eleven months ago.
          schema: {type: string, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])$'}
        - name: period
          in: query
          schema: {type: string, enum: [month, year], default: month}
        - name: exact
          in: query
          description: 'For supervisors and administrators of the service that runs the cluster: no rounding (`rounded_to` is 1), and times however few the candidates. Not for publication.'
          schema: {type: boolean}
        - name: month
          in: query
          description: Only this month, in place of `since`.
          schema: {type: string, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])$'}
        - name: format
          in: query
          description: Returns a sheet of the searches and travellers by post and by service, in place of JSON.
          schema: {type: string, enum: [xlsx, csv]}
        - name: language
          in: query
          description: That of the sheet; by default French.
          schema: {type: string, pattern: '^(fr|en|pt)$'}
      responses:
        '200':
          description: The numbers.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statistics'}
              example:
                rounded_to: 5
                complete: false
                rows:
                  - {period: '2026-11', post: Rosso, all_posts: false, running: false, searches: 41250, leads: 85, possible: 5, confirmed: 0, not_same_person: 75, inconclusive: 5, half_within_s: 300, nine_tenths_within_s: 3600}
                  - {period: '2026-11', all_posts: true, running: false, searches: 41250, leads: 85, possible: 5, confirmed: 0, not_same_person: 75, inconclusive: 5, half_within_s: 300, nine_tenths_within_s: 3600}
                nodes:
                  - {id: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, name: rosso-1, complete: true}
                  - {id: 8a1b2c3d-0b7c-4b1e-9a55-0d5a3a1b2c3d, name: kidira-1, complete: false, counted_until: '2026-11-28T06:00:00Z'}
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (a file)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/statistics/report:
    get:
      operationId: getPublicReport
      tags: [statistics]
      summary: Write the public page on what the system does and how often it is wrong
      description: |
        Returns the page of `vigie dossier public`, in French, with the rounded counts of the periods that have ended. It names no
        account, post, machine, partner or person. If a node could not be asked, the page says that it must not be published yet.
      x-permission: statistics.read
      x-audit: read
      parameters:
        - {name: contact, in: query, description: 'Where people can write about their data.', schema: {type: string, maxLength: 300}}
        - name: period
          in: query
          schema: {type: string, enum: [month, year], default: month}
      responses:
        '200':
          description: The page.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            text/html:
              schema: {type: string}
              example: (a page)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit:
    get:
      operationId: listAudit
      tags: [audit]
      summary: Read this node's audit log
      description: |
        Returns this node's events, the oldest first, or the newest first with `newest`. They include the
        logs that it keeps from before a restore. Reading the log is itself an event.
      x-permission: audit.read
      x-audit: read
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
        - name: newest
          in: query
          description: The newest events first.
          schema: {type: boolean, default: false}
        - name: entry
          in: query
          description: Only events about this entry, the newest first. A page may be empty though there is a next one.
          schema: {$ref: '#/components/schemas/EntryId'}
        - name: names
          in: query
          description: Add `entry_name` and `case_reference`, if the caller may read entries. The named entries count as seen.
          schema: {type: boolean}
      responses:
        '200':
          description: One page.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditPage'}
              example:
                items:
                  - {seq: 1, prev: 9f86d081884c7d65, time: '2026-11-23T10:00:00Z', kind: search, operation: match, principal: 0192f0c1-1111-7abc-8def-0123456789ab, role: officer, purpose: border_check, reason: 'primary inspection, lane 3', outcome: ok, query: 0192f0c1-2222-7abc-8def-0123456789ab, evidence: [name], index: 42}
                next: eyJ2IjoxfQ
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit/verification:
    get:
      operationId: verifyAudit
      tags: [audit]
      summary: Verify this node's audit log
      description: |
        Reads the whole log and checks that no event was changed, dropped, repeated or moved, and that it is the log that the other nodes
        remember. A million events take some seconds. Only one check runs at a time, and a second request gets 503 `overloaded`. A node
        that lies about its log would lie here too: `vigie audit verify` checks a copy of the log on another machine.
      x-permission: audit.read
      x-audit: read
      responses:
        '200':
          description: The result.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditVerification'}
              example: {intact: true, events: 41250, remembered: 41001, last_at: '2026-11-23T10:00:00Z', head: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit/searches:
    post:
      operationId: searchAudit
      tags: [audit]
      summary: Search the audit logs of all nodes
      description: |
        Returns the events that `exportAudit` would put into a file, without proofs and with the
        newest first. `gaps` names the logs that are missing in whole or in part. Without an entry,
        the events say nothing of entries that ask for a discreet check.

        `entry` is an id, a case reference or words of a name, as the entry spells them. Anything
        but an id needs a reason and is audited as a search. Without `names`, the answer names no listed person.
        Unless exactly one entry fits, no log is read: ask again with an id from `entries`.

        Every read is in the log. This answer groups repeated reads of a queue or of its records. If
        such a read shows an account only entries that the same read showed it in the last five
        minutes, it is counted in `refreshes` of the earlier event. No client can declare a request
        a refresh.
      x-permission: audit.read
      x-audit: read
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AuditSearch'}
            example: {entry: SEN-0192f0c1-3333-7abc-8def-0123456789ab, since: '2026-03-03T00:00:00Z', until: '2026-03-04T00:00:00Z'}
      responses:
        '200':
          description: What the logs say.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditTrail'}
              example: {items: [], entries: [], nodes: [dakar-1], gaps: [{node: rosso-1, reason: unreachable}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit/checks:
    post:
      operationId: checkCourtFile
      tags: [audit]
      summary: Check a court file or a signed extract of the log
      description: |
        Checks a file of `exportDossier` or `exportAudit` as `vigie audit verify FILE` does, and compares its signer with this
        cluster. The file has at most 30 MiB, and 100 MiB once it is unpacked. Nothing of it is kept or logged.
      x-permission: audit.read
      x-audit: read
      x-change: harmless
      x-max-body: 44040192
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CourtFileUpload'}
            example: {file: UEsFBgAAAAAAAAAAAAAAAAAAAAAAAA==}
      responses:
        '200':
          description: What the check has found.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourtFileCheck'}
              example: {result: other_kind}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit/exports:
    post:
      operationId: exportAudit
      tags: [audit]
      summary: Export audit events of all nodes as a signed file for a court
      description: |
        Returns a ZIP archive, signed by the node that answers. It contains the audit events of all
        nodes for a period. You can select one entry (who searched, read or changed it), one account
        or one post. `journal.html` is for people, `events.jsonl` is for programs, and
        `journal.json` has the proofs. Each event is proved to have been in its node's log, and the
        node that searched a log signs that it left nothing out; the other nodes sign that they
        remember the logs. `vigie audit verify FILE` checks it without a network.

        Without `entry_id` it says nothing of entries that ask for a discreet check.

        The file names the logs that it lacks, and so does the header `X-Vigie-Incomplete`, as for
        `exportDossier`. Each member gives its newest 2,000 events at most, and all copies of other
        logs 4,000 together; refreshes do not count. The disclosure is audited with its recipient.
        Only a person can export: an API key gets 403 `people_only`.
      x-permission: audit.read
      x-audit: export
      x-change: harmless
      x-max-body: 4096
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AuditExport'}
            example: {entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, since: '2026-03-03T00:00:00Z', until: '2026-03-04T00:00:00Z', recipient: 'Tribunal de grande instance de Dakar, 3e cabinet', reason: requisition 112/2026}
      responses:
        '200':
          description: The archive.
          headers:
            X-Trace-Id: {$ref: '#/components/headers/TraceId'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
              example: (an archive)
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /v1/audit/replays:
    post:
      operationId: replaySearch
      tags: [audit]
      summary: Repeat a face search on the list as it was earlier
      description: |
        Answers which entries a face search finds among the faces that were on the list at
        `as_of_index`, the `index` of a search's audit event: what an officer was shown, and what
        was withdrawn since. The search works like `POST /v1/match`, and the scores are identical on
        every node. Only faces are replayed. Take the threshold of the time from the event too, as
        `min_score`, or give its false match rate, as `fmr`; without either the current threshold is
        used.

        Entries are named by id, with their status now and no personal detail. An entry whose end
        date had passed at the time is listed as well, since end dates depend on the time and not on
        an index. An entry that was withdrawn, or lost that photo, in the very instant of the search
        is in the replay and was not in the lead.

        A node remembers a limited span (`GET /v1/cluster` shows it). An older index gives 410
        `history_gone`, and an index that the node has not reached gives 503 `index_not_reached`;
        both say which indexes it can answer for. Purpose and reason are required, and a replay is
        audited like a search.

        A search is replayed under the calibration that this node used at that
        index, or under `calibration`. A node keeps the gallery of an earlier
        calibration for as long as its history reaches; without it the answer is
        410 `calibration_gone`, which names the version. No other calibration
        takes its place.

        As multipart: one `probe` part (JSON, the same object without `photos`),
        and one to four photo parts, as in a match. Name their
        sources (`live_photo`, `document_photo`, or `source`) as the search did:
        photos are compared as one only when their sources allow it.
      x-permission: audit.replay
      x-audit: search
      x-change: harmless
      x-max-body: 8388608
      x-max-multipart: 33554432
      parameters: [{$ref: '#/components/parameters/AcceptEncoding'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplayRequest'}
            example:
              photos: [{image: /9j/4AAQSkZJRgABAQAAAQABAAD/2Q==}]
              as_of_index: 42
              min_score: 0.41
              purpose: investigation
              reason: complaint 2026-17
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              required: [probe]
              properties:
                probe: {$ref: '#/components/schemas/ReplayRequest'}
                photo: *photoParts
                live_photo: *photoParts
                document_photo: *photoParts
            encoding:
              probe: {contentType: application/json}
              photo: *photoTypes
              live_photo: *photoTypes
              document_photo: *photoTypes
      responses:
        '200':
          description: What the search finds in the earlier list. The stamp is that of the list now.
          headers: *stampHeaders
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Replay'}
              example:
                query_id: 0192f0c1-2222-7abc-8def-0123456789ab
                notice: A lead is not an identification. A person decides.
                as_of_index: 42
                oldest_index: 17
                candidates:
                  - {rank: 1, entry_id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, face_id: 0192f0c1-4444-7abc-8def-0123456789ab, score: 0.6312774893, llr: 4.1, status: withdrawn}
                threshold: 0.41
                threshold_source: min_score
                gallery_size: 50
                calibration: v1
                cohort: described in the model card
                stamp: {node: 7f0c1d52-0b7c-4b1e-9a55-0d5a3a1b2c3d, applied_index: 97, state_hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, age_ms: 120, connected: true, entries: 50}
                models: {calibration: v1}
                stages: [{stage: face_search, us: 412}]
                faces: []
                truncated: false
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Timeout'}
        '410': {$ref: '#/components/responses/Gone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMedia'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /health/live:
    get:
      operationId: getLive
      tags: [service]
      summary: Check that the process is alive
      description: Answers as long as the process serves. Restart the node when it doesn't.
      x-permission: public
      x-audit: none
      security: []
      responses:
        '200':
          description: Alive.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              example: {status: live}
        '500': {$ref: '#/components/responses/Internal'}
        default: {$ref: '#/components/responses/Other'}

  /health/ready:
    get:
      operationId: getReady
      tags: [service]
      summary: Check that this node is ready for requests
      description: |
        Returns 200 once the node can answer matches, also when it is cut off from the cluster (`connected`
        is false then). Returns 503 `not_ready` while the node starts and while it stops.
      x-permission: public
      x-audit: none
      security: []
      responses:
        '200':
          description: Ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
              example: {status: ready, connected: true}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /metrics:
    get:
      operationId: getMetrics
      tags: [service]
      summary: Read the Prometheus metrics
      description: |
        Returns the counters and histograms of the node, without any personal label. A request without an
        account is accepted only from the node's own machine (loopback, no proxy in between), and only if
        `metrics_need_key`, in the API's section of the configuration, is false.
      x-permission: metrics.read
      x-audit: none
      responses:
        '200':
          description: The metrics.
          content:
            text/plain:
              schema: {type: string}
              example: vigie_http_requests_total{operation="match",status="200"} 12
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Other'}

  /openapi.json:
    get:
      operationId: getOpenAPI
      tags: [service]
      summary: Read this OpenAPI document
      description: Returns the contract against which requests are checked.
      x-permission: public
      x-audit: none
      security: []
      responses:
        '200':
          description: The document.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {openapi: 3.0.3}
        '500': {$ref: '#/components/responses/Internal'}
        default: {$ref: '#/components/responses/Other'}

components:
  securitySchemes:
    session:
      type: http
      scheme: bearer
      description: 'A session token from `POST /v1/sessions` (`vs_…`), or the API key of a machine (`vk_…`).'
    cookie:
      type: apiKey
      in: cookie
      name: vigie_session
      description: The same session token, for browsers. Requests that write must come from the node's own origin.

  parameters:
    # openapi-python-client writes a broken module for an operation with two body types and no parameter.
    AcceptEncoding:
      name: Accept-Encoding
      in: header
      description: As on every operation, `zstd` or `gzip` compresses a large answer. HTTP libraries set it themselves.
      schema: {type: string}
    EntryId:
      name: entry
      in: path
      required: true
      description: The id of the entry.
      schema: {$ref: '#/components/schemas/EntryId'}
    FaceId:
      name: face
      in: path
      required: true
      description: The id of the face within the entry.
      schema: {$ref: '#/components/schemas/Uuid'}
    UserId:
      name: user
      in: path
      required: true
      description: The id of the account.
      schema: {$ref: '#/components/schemas/Uuid'}
    WebhookName:
      name: webhook
      in: path
      required: true
      description: What the webhook is called.
      schema: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,39}$', maxLength: 40}
    KeyId:
      name: key
      in: path
      required: true
      description: The id of the key.
      schema: {$ref: '#/components/schemas/KeyId'}
    PasskeyId:
      name: passkey
      in: path
      required: true
      description: The id of the passkey, as the list shows it.
      schema: {$ref: '#/components/schemas/PasskeyId'}
    PartnerCountry:
      name: country
      in: path
      required: true
      description: The country code of the partner.
      schema: {$ref: '#/components/schemas/Country'}
    FamilyChangeNumber:
      name: change
      in: path
      required: true
      description: The number of a change to the table of spelling families.
      schema: {type: integer, format: int64, minimum: 1, maximum: 1000000}
    CaseId:
      name: case
      in: path
      required: true
      description: The id of an incident or request.
      schema: {type: string, pattern: '^[ID]-[0-9]{4}-[0-9]{4,9}$'}
    AdjudicationId:
      name: adjudication
      in: path
      required: true
      description: The id of the adjudication.
      schema: {$ref: '#/components/schemas/EntryId'}
    MemberId:
      name: member
      in: path
      required: true
      description: The id of the node.
      schema: {$ref: '#/components/schemas/Uuid'}
    BatchId:
      name: batch
      in: path
      required: true
      description: A name for the batch, chosen by the client.
      schema: {$ref: '#/components/schemas/BatchId'}
    ReportId:
      name: report
      in: path
      required: true
      description: The id of the report.
      schema: {$ref: '#/components/schemas/EntryId'}
    IfMatch:
      name: If-Match
      in: header
      description: The revision that the change starts from, as the `ETag` gave it, such as `"3"`.
      schema: {type: string, maxLength: 24}
    KeepPictures:
      name: X-Keep-Pictures
      in: header
      description: |
        Keeps a readable photo without a usable face, such as a profile, instead of refusing it. It becomes a face of the
        model `picture_only`, which people can look at and which is never searched.
      schema: {type: boolean}
    RefuseConflicts:
      name: X-Refuse-Conflicts
      in: header
      description: |
        Refuses to merge or link persons whose births, sexes or faces conflict, with 422 and the field code `identity_conflict`.
        Ask your user, and then send the request without it. The conflicts then come as warnings with that code.
      schema: {type: boolean}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: A random text that names this request; send the same one on a retry.
      schema: {type: string, minLength: 8, maxLength: 128, pattern: '^[A-Za-z0-9._:-]+$'}
    Consistency:
      name: consistency
      in: query
      description: '`leader` (default) for a linearizable answer, `local` for this node''s own copy.'
      schema: {type: string, enum: [leader, local], default: leader}
    MinIndex:
      name: min_index
      in: query
      description: Wait until the node has applied this index.
      schema: {type: integer, format: int64, minimum: 0}
    Limit:
      name: limit
      in: query
      description: The most items to return.
      schema: {type: integer, minimum: 1, maximum: 500, default: 100}
    Cursor:
      name: cursor
      in: query
      description: '`next` of the page before, with the same filters.'
      schema: {type: string, maxLength: 512}
    Offset:
      name: offset
      in: query
      description: How many items of a sorted list to leave out before the page.
      schema: {type: integer, minimum: 0, maximum: 100000000}
    Search:
      name: X-Vigie-Search
      in: header
      description: What is looked for, percent-encoded. It is a header, so that proxies do not log it.
      schema: {type: string, maxLength: 1800}

  headers:
    TraceId:
      description: Names this request in the node's logs.
      schema: {type: string}
    Node:
      description: The id of the node that answered.
      schema: {type: string}
    AppliedIndex:
      description: The raft index that the answer includes at least.
      schema: {type: integer, format: int64}
    StateHash:
      description: The hash of the replicated state at that index.
      schema: {type: string}
    AgeMs:
      description: Milliseconds since the node last knew that its list was current.
      schema: {type: integer, format: int64}
    Connected:
      description: Whether the node sees a leader with a quorum.
      schema: {type: boolean}
    PartnerAges:
      description: |
        How old the lists of partner countries are, in milliseconds since each signed the one that is stored
        here: `MLI=1036800000, GMB=4000`. Absent without partners.
      schema: {type: string}
    ETag:
      description: The revision of the entry, in quotes.
      schema: {type: string}
    Location:
      description: The address of the new resource.
      schema: {type: string}
    Replayed:
      description: '`true` when an idempotency key answered and nothing was written.'
      schema: {type: boolean}
    RetryAfter:
      description: Seconds to wait.
      schema: {type: integer}

  responses:
    EntryWritten:
      description: Written on a quorum.
      headers:
        X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        ETag: {$ref: '#/components/headers/ETag'}
        Location: {$ref: '#/components/headers/Location'}
        Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/EntryWritten'}
          example: {id: SEN-0192f0c1-3333-7abc-8def-0123456789ab, revision: 1, index: 42, replayed: false}
    ReportWritten:
      description: Written on a quorum.
      headers:
        X-Trace-Id: {$ref: '#/components/headers/TraceId'}
        ETag: {$ref: '#/components/headers/ETag'}
        Location: {$ref: '#/components/headers/Location'}
        Idempotency-Replayed: {$ref: '#/components/headers/Replayed'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/ReportWritten'}
          example: {id: SEN-0192f0c1-5555-7abc-8def-0123456789ab, revision: 1, index: 42, replayed: false}
    BadRequest:
      description: The request does not fit this contract.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:invalid_request', title: Invalid request, status: 400, code: invalid_request, detail: 'One or more fields are wrong.', errors: [{pointer: /reason, code: required, detail: this field is required}], trace_id: 6c1f0a}
    Unauthorized:
      description: No valid session or key.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:unauthenticated', title: Sign in first, status: 401, code: unauthenticated, trace_id: 6c1f0a}
    Forbidden:
      description: The role does not have the permission.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:forbidden', title: Not allowed, status: 403, code: forbidden, trace_id: 6c1f0a}
    NotFound:
      description: The resource does not exist.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:not_found', title: Not found, status: 404, code: not_found, trace_id: 6c1f0a}
    Timeout:
      description: The body came too slowly.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:request_timeout', title: The request came too slowly, status: 408, code: request_timeout, trace_id: 6c1f0a}
    Conflict:
      description: The resource's state does not allow the request.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:exists', title: Already exists, status: 409, code: exists, trace_id: 6c1f0a}
    Gone:
      description: The node has forgotten that state of its list; `oldest_index` to `newest_index` can be answered.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:history_gone', title: Too long ago, status: 410, code: history_gone, oldest_index: 17, newest_index: 97, trace_id: 6c1f0a}
    PreconditionFailed:
      description: The entry has another revision by now (`revision`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:revision_conflict', title: The entry has changed, status: 412, code: revision_conflict, revision: 4, trace_id: 6c1f0a}
    TooLarge:
      description: The body, a photo or the item is too large.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:body_too_large', title: The request is too large, status: 413, code: body_too_large, trace_id: 6c1f0a}
    UnsupportedMedia:
      description: This content type or image format is not accepted.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:unsupported_media_type', title: Content type not accepted, status: 415, code: unsupported_media_type, trace_id: 6c1f0a}
    Unprocessable:
      description: A rule is broken; `errors` says which. Photos give `no_face`, `multiple_faces` (with `boxes`), `face_too_small` and so on.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:multiple_faces', title: Several faces, status: 422, code: multiple_faces, boxes: [{left: 10, top: 12, right: 90, bottom: 100}], trace_id: 6c1f0a}
    PreconditionRequired:
      description: '`If-Match` is missing.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:precondition_required', title: If-Match is required, status: 428, code: precondition_required, trace_id: 6c1f0a}
    TooMany:
      description: Too many attempts.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:too_many_attempts', title: Too many attempts, status: 429, code: too_many_attempts, trace_id: 6c1f0a}
    Internal:
      description: A fault of the node; its log has the trace id.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:internal', title: Internal error, status: 500, code: internal, trace_id: 6c1f0a}
    Unavailable:
      description: Not now; `Retry-After` says when to try again.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:no_leader', title: No leader, status: 503, code: no_leader, trace_id: 6c1f0a}
    Other:
      description: Any other problem, such as 405, 406, or 507 `disk_full` with advice in three languages.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:vigie:problem:method_not_allowed', title: Method not allowed, status: 405, code: method_not_allowed, trace_id: 6c1f0a}

  schemas:
    Problem:
      description: RFC 9457 problem details.
      type: object
      additionalProperties: false
      required: [type, title, status, code, trace_id]
      properties:
        type: {type: string, description: '`urn:vigie:problem:<code>`'}
        title: {type: string}
        status: {type: integer}
        code: {type: string, description: 'Stable machine code.'}
        detail: {type: string, description: 'One sentence on what to do. Never a value that was sent.'}
        trace_id: {type: string}
        errors:
          type: array
          items: {$ref: '#/components/schemas/FieldProblem'}
        boxes:
          description: The faces found, largest first.
          type: array
          items: {$ref: '#/components/schemas/Box'}
        advice: {$ref: '#/components/schemas/Advice'}
        measured: {$ref: '#/components/schemas/FaceMeasure'}
        mrz: {$ref: '#/components/schemas/MrzResult'}
        revision: {type: integer, format: int64, description: 'The stored revision.'}
        oldest_index: {type: integer, format: int64, description: 'The first index that a replay can ask this node for.'}
        newest_index: {type: integer, format: int64, description: 'The last one.'}
    FieldProblem:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        pointer: {type: string, description: 'JSON pointer (RFC 6901) into the body; without pointer and parameter the body itself is meant.'}
        parameter: {type: string, description: 'A query, path or header parameter.'}
        code: {type: string}
        detail: {type: string}
        advice: {$ref: '#/components/schemas/Advice'}

    Uuid: {type: string, pattern: '^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$'}
    EntryId: {type: string, pattern: '^[A-Z]{1,3}-[0-9a-f]{8}-[0-9a-f]{4}-[1-9a-f][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$'}
    KeyId: {type: string, pattern: '^[0-9a-f]{16}$'}
    PasskeyId: {type: string, pattern: '^[0-9a-f]{16}$'}
    Base64Url: {type: string, description: 'Base64url without padding.', minLength: 1, maxLength: 8192, pattern: '^[A-Za-z0-9_-]+$'}
    CaseFilter:
      description: A case reference, or its first words and numbers. `DKR-12` takes `dkr 012/3`, and not `DKR-120`.
      type: string
      maxLength: 200
    BatchId: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'}
    Country: {type: string, description: 'ISO 3166-1 alpha-3 or an ICAO Doc 9303 code.', pattern: '^[A-Z]{1,3}$'}
    PartialDate: {type: string, description: 'YYYY, YYYY-MM or YYYY-MM-DD.', pattern: '^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$'}
    Role: {type: string, enum: [officer, supervisor, administrator, partner, auditor, node, keeper]}
    Total: {type: integer, description: 'How many items all pages have together.', x-go-type-skip-optional-pointer: false}
    Reference:
      description: A program's own number for one warrant on one person, unique within its service. It holds no name.
      type: string
      maxLength: 200
      pattern: '^\s*\S(.*\S)?\s*$'
    EntrySort:
      description: A minus sign reverses the order. Entries whose value is empty or not shown come last.
      type: string
      pattern: '^-?(name|case_reference|review_by|expires_at|updated_at)$'
    Category: {type: string, enum: [smuggler, trafficker, document_fraud, facilitator]}
    Action: {type: string, enum: [arrest, refuse, locate, discreet_check, inquiry_check, specific_check, seize_document]}
    EntryStatus: {type: string, enum: [draft, active, suspended, withdrawn, expired]}
    Sex: {type: string, description: 'As in ICAO Doc 9303. Absent means unknown.', enum: [M, F, X]}
    Script: {type: string, description: 'ISO 15924; detected when absent.', enum: [Latn, Arab, Nkoo]}
    Purpose: {type: string, enum: [border_check, second_line_check, investigation, test]}

    SessionCreate:
      type: object
      additionalProperties: false
      required: [login, password]
      properties:
        login: {$ref: '#/components/schemas/Login'}
        password: {type: string, minLength: 1, maxLength: 1024, format: password}
        passkey: {$ref: '#/components/schemas/PasskeyProof'}
    DataKeys:
      type: object
      additionalProperties: false
      required: [node, cluster, tls, authority]
      properties:
        node:
          type: object
          additionalProperties: false
          required: [resealing, done]
          properties:
            resealing: {type: boolean, description: 'The key was replaced, and old data is being sealed anew.'}
            done: {type: integer, description: 'How many values, photos and files were looked at.'}
            problem: {type: string, description: 'Why it does not go on.'}
        cluster:
          type: object
          additionalProperties: false
          required: [retiring, waits_for]
          properties:
            retiring: {type: boolean, description: 'The key was replaced, and the earlier one is still there.'}
            waits_for: {type: array, description: 'Members that still need the earlier one, or do not answer.', items: {type: string}}
        tls:
          type: object
          description: The key by which the other nodes know this one.
          additionalProperties: false
          required: [replacing, waits_for]
          properties:
            replacing: {type: boolean}
            waits_for: {type: array, description: 'Members that do not know the next one yet.', items: {type: string}}
        authority:
          type: object
          description: The authority of the nodes' certificates and of the API's.
          additionalProperties: false
          required: [step, waits_for, absent, certificates]
          properties:
            step:
              type: string
              description: '`settled`: there is one. Otherwise another takes its place: members begin to accept it (`accepting`), take certificates of it (`certifying`), and all have done so (`ready`).'
              enum: [settled, accepting, certifying, ready]
            waits_for: {type: array, description: 'Members that have not done what the step asks.', items: {type: string}}
            absent: {type: array, description: 'Members that somebody has decided not to wait for.', items: {type: string}}
            certificates: {type: string, description: 'PEM: the authority in force, then the next one. Clients need all of them.'}
        next_authority: {type: string, description: 'PEM: the next authority alone, while there is one. For clients that install only the first certificate of a file, as Android does.'}
    KeyRotation:
      type: object
      additionalProperties: false
      required: [key, reason]
      properties:
        key: {type: string, enum: [node, cluster, tls, authority]}
        finish: {type: boolean, description: 'With `authority`: end the one before, whose certificates count no more.'}
        without: {type: array, description: 'With `authority`: ids of members not to wait for.', maxItems: 100, items: {$ref: '#/components/schemas/Uuid'}}
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '\S'}
    SignInWays:
      type: object
      additionalProperties: false
      required: [passkeys]
      properties:
        passkeys: {type: boolean}
        provider: {type: string, description: 'What the identity provider is called, if there is one.'}
    PasskeyChallenge:
      type: object
      additionalProperties: false
      required: [ticket, challenge, domain]
      properties:
        ticket: {$ref: '#/components/schemas/Base64Url'}
        challenge: {$ref: '#/components/schemas/Base64Url'}
        domain: {type: string, description: 'The relying party''s id.'}
    PasskeyProof:
      type: object
      description: 'An authenticator''s answer: the fields of WebAuthn''s AuthenticatorAssertionResponse.'
      additionalProperties: false
      required: [ticket, id, client_data, authenticator_data, signature, user]
      properties:
        ticket: {$ref: '#/components/schemas/Base64Url'}
        id: {$ref: '#/components/schemas/Base64Url'}
        client_data: {$ref: '#/components/schemas/Base64Url'}
        authenticator_data: {$ref: '#/components/schemas/Base64Url'}
        signature: {$ref: '#/components/schemas/Base64Url'}
        user: {$ref: '#/components/schemas/Base64Url'}
    PasskeyBegin:
      type: object
      additionalProperties: false
      properties:
        password: {type: string, minLength: 1, maxLength: 1024, format: password}
    PasskeyOffer:
      type: object
      additionalProperties: false
      required: [ticket, challenge, domain, user, login, algorithms, known]
      properties:
        ticket: {$ref: '#/components/schemas/Base64Url'}
        challenge: {$ref: '#/components/schemas/Base64Url'}
        domain: {type: string, description: 'The relying party''s id.'}
        user: {$ref: '#/components/schemas/Base64Url'}
        login: {type: string}
        post: {type: string, description: 'The edge post at which alone the passkey will work. Show it beside the login.'}
        algorithms: {type: array, description: 'COSE algorithms, the best first.', items: {type: integer}}
        known: {type: array, description: 'Credentials that the account has: an authenticator makes no second one.', items: {$ref: '#/components/schemas/Base64Url'}}
    PasskeyCreate:
      type: object
      description: 'An authenticator''s answer: the fields of WebAuthn''s AuthenticatorAttestationResponse.'
      additionalProperties: false
      required: [ticket, id, name, client_data, attestation]
      properties:
        ticket: {$ref: '#/components/schemas/Base64Url'}
        id: {$ref: '#/components/schemas/Base64Url'}
        name: {type: string, description: 'What the person calls the device.', minLength: 1, maxLength: 60, pattern: '\S'}
        client_data: {$ref: '#/components/schemas/Base64Url'}
        attestation: {$ref: '#/components/schemas/Base64Url'}
        transports: {type: array, maxItems: 8, items: {type: string, maxLength: 32, pattern: '^[a-z-]+$'}}
    Passkey:
      type: object
      additionalProperties: false
      required: [id, name, synced, created_at]
      properties:
        id: {$ref: '#/components/schemas/PasskeyId'}
        name: {type: string}
        synced: {type: boolean, description: 'The maker of the device may copy it to other devices of the person.'}
        created_at: {type: string, format: date-time}
        used_at: {type: string, format: date-time}
    PasskeyList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Passkey'}}
    Login:
      description: >-
        Latin letters, with or without accents, digits and `. _ @ + ' -`, beginning with a letter or digit. It is stored in
        lower case, with accents composed (NFC) and a plain apostrophe. No two accounts differ in accents alone.
      type: string
      minLength: 2
      maxLength: 64
    Session:
      type: object
      additionalProperties: false
      required: [token, expires_at, user]
      properties:
        token: {type: string}
        expires_at: {type: string, format: date-time}
        idle_s: {type: integer, format: int64, description: 'It ends earlier after so many seconds without a request; absent for never.'}
        user: {$ref: '#/components/schemas/User'}
    OtherNode:
      type: object
      additionalProperties: false
      required: [name, url]
      properties:
        name: {type: string}
        url: {type: string, description: 'The address of its API and console.'}
    Me:
      type: object
      additionalProperties: false
      required: [id, name, kind, role, permissions, must_change, stamp]
      properties:
        losses: {$ref: '#/components/schemas/Losses'}
        id: {type: string}
        name: {type: string}
        kind: {type: string, enum: [user, key]}
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string}
        authority: {type: string, description: 'The service that the account belongs to.'}
        must_change: {type: boolean, description: 'A new password is due before anything else.'}
        must_enrol: {type: boolean, description: 'A passkey is due before anything else.'}
        provider: {type: boolean, description: 'The account comes from the identity provider and has no password here.'}
        session_age_ms: {type: integer, format: int64, description: 'For such an account, how long ago this session began; at least 1.'}
        node_name: {type: string, description: 'The name of the node that answers.'}
        console: {type: string, description: 'The path of the console''s script, which changes whenever the console does.'}
        country: {allOf: [{$ref: '#/components/schemas/Country'}], description: 'Whose list this is; UTO, Utopia, is a demonstration''s.'}
        usual_purpose: {allOf: [{$ref: '#/components/schemas/Purpose'}], description: 'What searches at this node are for, unless a person says otherwise.'}
        usual_reason: {type: string, description: 'The same for their reason; absent where the operator has set none.'}
        permissions: {type: array, items: {type: string}}
        stamp: {$ref: '#/components/schemas/Stamp'}
        key_expiry: {$ref: '#/components/schemas/Expiry'}
        other_nodes: {type: array, description: 'The other members, for a client whose node is away.', items: {$ref: '#/components/schemas/OtherNode'}}
    PresenceInput:
      type: object
      additionalProperties: false
      minProperties: 1
      maxProperties: 1
      properties:
        password: {type: string, minLength: 1, maxLength: 1024, format: password}
        passkey: {$ref: '#/components/schemas/PasskeyProof'}
    PasswordChange:
      type: object
      additionalProperties: false
      required: [old, new]
      properties:
        old: {type: string, minLength: 1, maxLength: 1024, format: password}
        new: {$ref: '#/components/schemas/NewPassword'}
    NewPassword: {type: string, description: 'At least 12 characters.', minLength: 12, maxLength: 1024, format: password}
    User:
      type: object
      additionalProperties: false
      required: [id, login, role, disabled, must_change, created_at]
      properties:
        id: {$ref: '#/components/schemas/Uuid'}
        login: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string}
        authority: {type: string, description: 'The service of the country that the person works for; absent for the one that runs the cluster.'}
        full_name: {$ref: '#/components/schemas/FullName'}
        service_flagged: {type: boolean, description: 'In the list: its service is among the cluster''s `service_flags`.'}
        disabled: {type: boolean}
        must_change: {type: boolean}
        provider: {type: string, description: 'The identity provider that the account comes from and that says what it is; absent for one that was made here.'}
        created_at: {type: string, format: date-time}
        stopped: {type: boolean, description: 'In the list of accounts: the node that answers has banned the account from browsing, by the counts of all linked members.'}
        last_sign_in_at: {type: string, format: date-time, description: 'Absent if there was none since feature level 11.'}
        stop_lifted_at: {type: string, format: date-time, description: 'When an administrator last lifted a browsing ban.'}
        edge_post: {type: string, description: 'The edge post that gets this account, and at which it signs in without a link.'}
        from_home: {type: boolean, description: 'At an edge post: its home keeps this account.'}
        unconfirmed: {type: boolean, description: 'A restore has brought the account back, and it opens nothing here until it is confirmed.'}
        post_warnings:
          description: Where the account does not work, or still works, contrary to these settings. Given in the list and after a change.
          type: array
          x-go-type-skip-optional-pointer: false
          items: {$ref: '#/components/schemas/OfficeWarning'}
    UserList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/User'}}
    StaffSheet:
      type: object
      additionalProperties: false
      required: [file]
      properties:
        file: {type: string, format: byte}
        dry_run: {type: boolean}
        sheet: {type: string, maxLength: 200, description: 'The sheet to read, where several hold staff.'}
        new_posts: {type: array, maxItems: 1000, description: 'Posts without a machine that no account has yet. Add those of the plan, since a post may be without staff between two requests.', items: {$ref: '#/components/schemas/PostName'}}
    StaffImport:
      type: object
      additionalProperties: false
      required: [changes, problems, unchanged, remaining]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/StaffChange'}}
        problems: {type: array, items: {$ref: '#/components/schemas/StaffProblem'}}
        unchanged: {type: integer, description: 'Rows that agree with their account.'}
        remaining: {type: integer, description: 'Changes that are not made yet.'}
        unread_columns: {type: array, items: {type: string}}
        unknown_posts: {type: array, items: {type: string}}
        not_given_back: {type: array, description: 'Logins whose rows are left out, because they would enable an account or give back a role that it has lost.', items: {type: string}}
        without_account: {type: array, description: 'Logins to disable that no account has.', items: {type: string}}
        sheets: {type: array, description: 'The sheets that hold staff, if there are several.', items: {type: string}}
    StaffChange:
      type: object
      additionalProperties: false
      required: [line, login, role, actions, new_password]
      properties:
        line: {type: integer}
        login: {type: string}
        full_name: {type: string}
        actions: {type: array, description: '`create`, `disable`, `move`, `set_role`, `set_service`, `set_name` or `renew`.', items: {type: string}}
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string}
        authority: {type: string}
        former_role: {$ref: '#/components/schemas/Role'}
        former_post: {type: string}
        new_password: {type: boolean}
        one_time_password: {type: string, description: 'Absent from a plan.'}
    StaffProblem:
      type: object
      additionalProperties: false
      required: [line, code, detail]
      properties:
        line: {type: integer, description: '0 for the whole file.'}
        column: {type: string}
        code: {type: string}
        detail: {type: string}
    UserCreate:
      type: object
      additionalProperties: false
      required: [login, password, role]
      properties:
        login: {$ref: '#/components/schemas/Login'}
        password: {$ref: '#/components/schemas/NewPassword'}
        role: {$ref: '#/components/schemas/Role'}
        post: {$ref: '#/components/schemas/PostName'}
        authority: {$ref: '#/components/schemas/ServiceName'}
        must_change: {type: boolean, description: 'The default is true.'}
        full_name: {$ref: '#/components/schemas/FullName'}
    FullName: {type: string, maxLength: 80, description: 'How the handover page and the files for a court name the person, beside the login.'}
    ServiceName: {type: string, description: 'A service of the country, such as customs, as the origin of entries names it. Absent or empty: the one that runs the cluster.', maxLength: 200, pattern: '^([^\s].*)?$'}
    PostName: {type: string, description: 'The border post: Latin letters, digits, spaces and `. _ '' - ( ) , /`. It is stored with accents composed and a plain apostrophe.', maxLength: 64}
    UserPatch:
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string, nullable: true, maxLength: 64, description: 'As `PostName`.'}
        full_name: {type: string, nullable: true, maxLength: 80, description: 'As `FullName`.'}
        authority: {type: string, nullable: true, maxLength: 200, pattern: '^([^\s].*)?$'}
        disabled: {type: boolean}
        password: {$ref: '#/components/schemas/NewPassword'}
        must_change: {type: boolean}
    Offices:
      type: object
      additionalProperties: false
      required: [posts, services, warnings]
      properties:
        posts: {type: array, items: {type: string}}
        services: {type: array, description: 'The first runs the cluster.', items: {type: string}}
        warnings: {type: array, description: 'The flagged services, and the doubtful names in the sharing rules.', items: {$ref: '#/components/schemas/OfficeWarning'}}
    OfficeWarning:
      description: A doubt about the name of a post or service. It refuses nothing.
      type: object
      additionalProperties: false
      required: [code, name, advice]
      properties:
        code:
          type: string
          description: |
            `new_post` or `new_service`: nothing had this name. `no_rule`: other services have rules, and this one has none.
            `like_host`: the name differs only in spelling from that of the service that runs the cluster, whose rights it lacks.
            `unused_service`: a rule names a service without account or key. `two_spellings`: the rules spell a service in two ways.
            `no_rights`: the role grants nothing.

            An account's `post_warnings` name an edge post. `still_open`: it has not heard that the account has left or is disabled.
            `not_heard`: it lacks the last change. `takes_no_staff`: it has not started. `post_unconfirmed`:
            it waits for its confirmation after a restore. `not_assigned`: the account is older than the upgrade. `home_only`: no post
            gets this kind of account. `needs_password`: the password has ended. `namesake`: the post has a local account of that
            login. `accounts_unknown`: it has not reported its accounts.
        name: {type: string}
        nearest: {type: string, description: 'The known name that was probably meant; absent if none is near.'}
        advice: {$ref: '#/components/schemas/Advice'}
    UserWritten:
      type: object
      additionalProperties: false
      required: [user, index]
      properties:
        user: {$ref: '#/components/schemas/User'}
        index: {type: integer, format: int64}
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        keys_left: {type: array, x-go-type-skip-optional-pointer: false, description: 'If the account does not administer any more: the keys that it made, also through other keys, and that still work.', items: {$ref: '#/components/schemas/APIKey'}}
        office_warnings: {type: array, x-go-type-skip-optional-pointer: false, items: {$ref: '#/components/schemas/OfficeWarning'}}
    APIKey:
      type: object
      additionalProperties: false
      required: [id, label, role, created_at, revoked]
      properties:
        id: {$ref: '#/components/schemas/KeyId'}
        label: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string}
        authority: {type: string, description: 'The service that the machine works for; absent for the one that runs the cluster.'}
        service_flagged: {type: boolean, description: 'In the list: its service is among the cluster''s `service_flags`.'}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        revoked: {type: boolean}
        templates: {type: boolean, description: 'The key of an officer''s machine may search by face templates that it computed. Absent otherwise.'}
        made_by: {type: string, description: 'The account or key that made it, and answers for what is done with it; absent for keys of earlier versions.'}
        made_by_name: {type: string, description: 'The login or label of `made_by`.'}
        maker_gone: {type: boolean, description: 'The key works, although its maker, or a maker of that key, is disabled, revoked, expired or no administrator any more.'}
        unconfirmed: {type: boolean, description: 'A restore has brought the key back, and it is refused until that is confirmed.'}
        outlives_maker: {type: boolean, description: 'The key works, and ends later than the key that made it.'}
    KeyList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/APIKey'}}
    KeyCreate:
      type: object
      additionalProperties: false
      required: [label, role]
      properties:
        label: {type: string, minLength: 1, maxLength: 100}
        role: {$ref: '#/components/schemas/Role'}
        post: {$ref: '#/components/schemas/PostName'}
        authority: {$ref: '#/components/schemas/ServiceName'}
        expires_at: {type: string, format: date-time}
        templates: {type: boolean, description: 'Lets an officer''s machine search by face templates that it computed itself, such as a gate with an encoder of its own. Whoever holds the key can choose them.'}
    KeyCreated:
      type: object
      additionalProperties: false
      required: [key, index]
      properties:
        key: {$ref: '#/components/schemas/APIKey'}
        secret: {type: string, description: '`vk_<id>_<secret>`; absent in a replayed answer.'}
        index: {type: integer, format: int64}
        office_warnings: {type: array, x-go-type-skip-optional-pointer: false, items: {$ref: '#/components/schemas/OfficeWarning'}}

    MatchRequest:
      type: object
      additionalProperties: false
      required: [purpose, reason]
      properties:
        photos: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/PhotoInput'}}
        templates:
          description: 'For the second line, and for machines whose key was made with `templates`: other officers'' accounts and keys send photos.'
          type: array
          maxItems: 4
          items: {$ref: '#/components/schemas/TemplateInput'}
        names: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/ProbeName'}}
        birth: {$ref: '#/components/schemas/ProbeBirth'}
        sex: {$ref: '#/components/schemas/Sex'}
        nationality: {$ref: '#/components/schemas/Country'}
        documents: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/ProbeDocument'}}
        objects: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/LinkedObject'}}
        mrz: {$ref: '#/components/schemas/MrzInput'}
        chip: {$ref: '#/components/schemas/ChipInput'}
        purpose: {$ref: '#/components/schemas/Purpose'}
        reason: {type: string, description: 'Why this person is searched now; kept in the audit log.', minLength: 3, maxLength: 500, pattern: '\S'}
        limit: {type: integer, minimum: 1, maximum: 50, description: 'The default is 10.'}
        explain: {type: boolean, description: 'Ask for the token pairings of name comparisons.'}
        min_index: {type: integer, format: int64, minimum: 0, description: 'Wait until the node has applied this index.'}
        parents: {$ref: '#/components/schemas/Parents'}
        from_document: {type: array, maxItems: 2, description: 'What was read from a document. Otherwise it is the traveller''s word,
          which undoes no referral.', items: {$ref: '#/components/schemas/StatedField'}}
        cannot_answer: {type: array, maxItems: 6, description: 'Every question of `ask_for` so far that the traveller cannot answer.',
          items: {$ref: '#/components/schemas/Question'}}
    PhotoInput:
      type: object
      additionalProperties: false
      required: [image]
      properties:
        image: {type: string, format: byte, minLength: 4, description: 'JPEG, PNG, WebP, HEIC, AVIF, JPEG 2000, TIFF, BMP, GIF or PDF, base64.'}
        face: {$ref: '#/components/schemas/Box'}
        source: {type: string, enum: [live, document], description: 'What was photographed: the person present, or the photo in the document. Given both, the answer compares them (`cues`).'}
    Box:
      description: A face in pixels of the upright photo; right and bottom are exclusive.
      type: object
      additionalProperties: false
      required: [left, top, right, bottom]
      properties:
        left: {type: integer, minimum: -100000, maximum: 100000}
        top: {type: integer, minimum: -100000, maximum: 100000}
        right: {type: integer, minimum: -100000, maximum: 100000}
        bottom: {type: integer, minimum: -100000, maximum: 100000}
    TemplateInput:
      description: A face template computed by a machine, 128, 256, 512 or 640 values of the model that the cluster runs.
      type: object
      additionalProperties: false
      required: [values, model]
      properties:
        values:
          type: array
          minItems: 128
          maxItems: 640
          items: {type: number, format: float, minimum: -1000, maximum: 1000}
        model: {type: string, minLength: 1, maxLength: 200}
        quality:
          type: integer
          minimum: 1
          maximum: 100
          description: |
            The `unified_quality_score` that Vigie gave the photo. Under 50, the template rules nobody out. Nor does an entry's
            template without it.
    ProbeName:
      type: object
      additionalProperties: false
      required: [full]
      properties:
        full: {type: string, minLength: 1, maxLength: 200}
        surname: {type: string, maxLength: 200}
        given: {type: string, maxLength: 200}
        script: {$ref: '#/components/schemas/Script'}
    ProbeBirth:
      type: object
      additionalProperties: false
      required: [date]
      properties:
        date: {$ref: '#/components/schemas/PartialDate'}
        to: {$ref: '#/components/schemas/PartialDate'}
        place: {type: string, maxLength: 200, description: 'The place of birth, as the papers have it.'}
    ProbeDocument:
      type: object
      additionalProperties: false
      required: [number]
      properties:
        type: {$ref: '#/components/schemas/DocumentType'}
        number: {type: string, minLength: 1, maxLength: 120, description: 'Labels and remarks around the number, such as "N°" or "du 12/03/2020", are set aside.'}
        issuer: {$ref: '#/components/schemas/Country'}
        expiry: {$ref: '#/components/schemas/PartialDate'}
    DocumentType: {type: string, enum: [passport, identity_card, residence_permit, visa, driving_licence, other]}
    DocumentStatus: {type: string, enum: [valid, lost, stolen, cancelled, forged, unknown]}
    MrzInput:
      type: object
      additionalProperties: false
      required: [lines]
      properties:
        lines:
          description: |
            The two or three lines of a TD1, TD2, TD3, MRV-A or MRV-B document or of a French identity card of
            before 2021, or all of them in one string. Spaces, lower case, « for < and missing fillers at the
            end of a line are accepted.
          type: array
          minItems: 1
          maxItems: 3
          items: {type: string, minLength: 1, maxLength: 200}
        accept_errors: {type: boolean, description: 'Search even though check digits are wrong.'}
        other_readings:
          description: Other readings of the same zone, as `scanMrz` gives them. Their names and numbers are searched too.
          type: array
          maxItems: 4
          items: {type: array, minItems: 1, maxItems: 3, items: {type: string, minLength: 1, maxLength: 200}}
    MrzResult:
      description: What the machine-readable zone says, and which check digits hold. In a problem only `format` and `checks`.
      type: object
      additionalProperties: false
      required: [format, checks]
      properties:
        format: {type: string, description: 'TD1, TD2, TD3, MRV-A, MRV-B, or FRA-ID for the French identity card of before 2021.'}
        document_code: {type: string}
        issuer: {type: string}
        number: {type: string}
        surname: {type: string}
        given: {type: string}
        truncated: {type: boolean, description: 'The name may be cut off.'}
        nationality: {type: string}
        birth: {$ref: '#/components/schemas/ProbeBirth'}
        sex: {$ref: '#/components/schemas/Sex'}
        expiry: {$ref: '#/components/schemas/PartialDate'}
        checks: {type: array, items: {$ref: '#/components/schemas/MrzCheck'}}
        issuer_printed: {type: string, description: 'The code as printed, also when nobody has it; `issuer` is then empty.'}
        nationality_printed: {type: string, description: 'The same for the nationality.'}
        likely_surname: {type: string, description: 'The surname with digits read as letters and without misread fillers, when that differs. Both are searched.'}
        likely_given: {type: string, description: 'The same for the given names.'}
        no_secondary: {type: boolean, description: 'The zone has one identifier alone.'}
        repairs: {type: array, items: {$ref: '#/components/schemas/MrzRepair'}}
        warnings: {type: array, description: 'Codes of other oddities.', items: {type: string}}
        advice: {type: array, description: 'What to do about warnings, wrong check digits and an expired document (`document_expired`).', items: {$ref: '#/components/schemas/MrzAdvice'}}
        expired: {type: boolean, description: 'The date of expiry has passed.'}
        other_numbers: {type: array, description: 'What is searched besides `number`: a national number in the optional data, and other readings of both.', items: {type: string}}
    MrzAdvice:
      description: What to do about a warning (`code`) or about the wrong check digit of a field (`code` is the field).
      type: object
      additionalProperties: false
      required: [code, advice]
      properties:
        code: {type: string}
        advice: {$ref: '#/components/schemas/Advice'}
    MrzReadRequest:
      type: object
      additionalProperties: false
      required: [lines]
      properties:
        lines:
          description: |
            The two or three lines of a TD1, TD2, TD3, MRV-A or MRV-B document or of a French identity card of
            before 2021, or all of them in one string. Spaces, lower case, « for < and missing fillers at the
            end of a line are accepted.
          type: array
          minItems: 1
          maxItems: 3
          items: {type: string, minLength: 1, maxLength: 200}
    MrzReading:
      type: object
      additionalProperties: false
      required: [result, consistent, proposals]
      properties:
        result: {$ref: '#/components/schemas/MrzResult'}
        consistent: {type: boolean, description: 'No check digit is wrong and there is no warning. It says that the zone was read right, not that the document is valid: see `result.expired`.'}
        proposals: {type: array, description: 'Other readings of the whole zone; at most eight.', items: {$ref: '#/components/schemas/MrzProposal'}}
    MrzScanRequest:
      type: object
      additionalProperties: false
      required: [image]
      properties:
        image: {type: string, format: byte, minLength: 4, description: 'JPEG, PNG, WebP, HEIC, AVIF, JPEG 2000, TIFF, BMP, GIF or PDF, base64.'}
    MrzScan:
      description: What a picture of a data page shows.
      type: object
      additionalProperties: false
      required: [lines, result, consistent, warnings, doubts, other_readings]
      properties:
        lines: {type: array, description: 'The likeliest reading.', items: {type: string}}
        result: {$ref: '#/components/schemas/MrzResult'}
        consistent: {type: boolean, description: 'There is no warning. It says that the zone was read right, not that the document is valid.'}
        warnings:
          description: '`doubtful_characters`, the warnings of `result`, and the fields whose check digit is wrong. `result.advice` has their words.'
          type: array
          items: {type: string}
        doubts: {type: array, items: {$ref: '#/components/schemas/MrzDoubt'}}
        other_readings: {type: array, description: 'At most four other readings, the likeliest first.', items: {type: array, items: {type: string}}}
        portrait: {type: string, format: byte, description: 'The largest face on the page, upright: JPEG, base64. Absent when none is found.'}
    MrzDoubt:
      description: A character that the picture leaves open.
      type: object
      additionalProperties: false
      required: [line, position, read, others]
      properties:
        line: {type: integer, description: 'From 0.'}
        position: {type: integer, description: 'Its place in the line, from 0.'}
        read: {type: string, description: 'The character in `lines`.'}
        others: {type: array, description: 'What else it may be, the likeliest first; empty when it can hardly be seen.', items: {type: string}}
    ChipInput:
      description: |
        Files of a document's chip (ICAO Doc 9303-10) as a desk reader delivers them; at least one. In a search, DG1
        takes the place of `mrz.lines` and DG2 counts as one of the four photos. The chip's signature is not verified.
      type: object
      additionalProperties: false
      properties:
        dg1: {type: string, format: byte, description: 'The machine-readable zone, base64.'}
        dg2: {type: string, format: byte, description: 'The portrait by ISO/IEC 19794-5 or 39794-5, base64; at most 1 MiB.'}
        accept_errors: {type: boolean, description: 'Search even though check digits of DG1 are wrong.'}
    ChipNotice:
      description: Says that data came from a chip, and that nothing proves who wrote it there.
      type: object
      additionalProperties: false
      required: [signature_verified, advice]
      properties:
        signature_verified: {type: boolean, description: 'Always false.'}
        advice: {$ref: '#/components/schemas/Advice'}
    ChipReading:
      type: object
      additionalProperties: false
      required: [chip]
      properties:
        lines: {type: array, description: 'The lines of DG1.', items: {type: string}}
        result: {$ref: '#/components/schemas/MrzResult'}
        portrait: {type: string, format: byte, description: 'The portrait of DG2: JPEG, base64.'}
        chip: {$ref: '#/components/schemas/ChipNotice'}
    MrzProposal:
      description: One other reading in which all check digits hold. Take it only if the document shows it.
      type: object
      additionalProperties: false
      required: [lines, repairs]
      properties:
        lines: {type: array, items: {type: string}}
        repairs: {type: array, description: 'The characters that differ from what was sent.', items: {$ref: '#/components/schemas/MrzRepair'}}
    MrzCheck:
      type: object
      additionalProperties: false
      required: [field, status]
      properties:
        field: {type: string}
        status: {type: string, enum: [ok, wrong, absent]}
        pointer: {type: string, description: 'The line that holds the digit.'}
        position: {type: integer, description: 'Its place in the line, from 0.'}
    MrzRepair:
      description: Another reading of one character that would make a check digit right. Nothing is repaired; compare it with the document.
      type: object
      additionalProperties: false
      required: [field, pointer, position, from, to, sole]
      properties:
        field: {type: string}
        pointer: {type: string}
        position: {type: integer}
        from: {type: string}
        to: {type: string}
        sole: {type: boolean, description: 'No other single reading would do.'}
    Lead:
      type: object
      additionalProperties: false
      required: [query_id, notice, candidates, cues, operating_point, stamp, models, stages, faces, truncated, outcome]
      properties:
        query_id: {type: string, description: 'Ties the lead to its audit event.'}
        notice: {type: string}
        candidates: {type: array, items: {$ref: '#/components/schemas/Candidate'}}
        documents: {type: array, description: 'What is reported of the documents, not of the person.', items: {$ref: '#/components/schemas/DocumentFinding'}}
        objects: {type: array, description: 'The probe''s objects that are linked to listed persons.', items: {$ref: '#/components/schemas/ObjectFinding'}}
        cues: {type: array, description: 'Signs that a photo or the document may not be what it seems. Advice: they change no candidate.', items: {$ref: '#/components/schemas/Cue'}}
        operating_point: {$ref: '#/components/schemas/OperatingPoint'}
        second_operating_point: {$ref: '#/components/schemas/SecondPoint'}
        stamp: {$ref: '#/components/schemas/Stamp'}
        models: {$ref: '#/components/schemas/StringMap'}
        stages: {type: array, items: {$ref: '#/components/schemas/Stage'}}
        faces: {type: array, items: {$ref: '#/components/schemas/ProbeFace'}}
        truncated: {type: boolean, description: 'More candidates met the operating point than `limit`.'}
        mrz: {$ref: '#/components/schemas/MrzResult'}
        chip: {$ref: '#/components/schemas/ChipNotice'}
        receipt: {type: string, description: 'To say what became of a candidate (`POST /v1/adjudications`), at any node. Absent without a candidate or a reported document.'}
        outcome: {$ref: '#/components/schemas/LeadOutcome'}
        ruled_out_by_face: {type: integer, description: 'How many entries would have raised a lead or a question without the photo.'}
        decision: {$ref: '#/components/schemas/LeadDecision'}
        open_referrals: {type: array, description: 'Those of the last 12 hours on these candidates or documents.', items: {$ref: '#/components/schemas/OpenReferral'}}
        ask_for: {type: array, description: 'With `need_more`: what to ask the traveller for, the most telling first.', items: {$ref: '#/components/schemas/Settle'}}
        cleared: {$ref: '#/components/schemas/Cleared'}
        question_receipt: {type: string, description: 'With a question about a namesake. If the officer moves on, send it as `receipt` to
          `POST /v1/skipped-leads`, without `entry_ids`.'}

    LeadOutcome:
      type: string
      description: |
        What to do. `none`: nothing was found. `refer`: a candidate passes the threshold, or a document
        is reported; send the traveller to the second line. `need_more`: the probe says too little to
        tell the traveller from a listed namesake; ask for what `ask_for` names, add it to the same probe
        and search again. Nearly everybody who is asked is innocent. A finding in `objects` also gives
        `need_more`, unless something else refers the traveller.

        After `cannot_answer`, the next question follows. After the last, the outcome is `refer` with an
        `unsettled` candidate, or `not_checked` if the traveller merely has no papers, which is no ground for a referral.

        An officer's search that finds a minor gives `refer` without a candidate, and the cue `fetch_supervisor`. A node that has
        not yet got its whole list gives `not_checked` in place of `none`, and the cue `list_incomplete`.
      enum: [none, refer, need_more, not_checked]

    LeadDecision:
      description: The threshold that the candidates had to pass. It follows the list's size and make-up, and what the probe contains.
      type: object
      additionalProperties: false
      required: [target_fpir, threshold, ruled_out]
      properties:
        target_fpir: {type: number, format: double, description: 'The share of unlisted travellers who may be shown anybody, by all evidence together.'}
        threshold: {type: number, format: double, description: 'The least fused evidence that passes, as a log10 likelihood ratio: `log_odds` less `prior`, before the adjustment for borrowed papers. An identical document number passes regardless.'}
        face_threshold: {type: number, format: double, description: 'The face score that passes whatever the papers say; absent without a face search.'}
        ruled_out: {type: integer, description: 'How many entries were retrieved and did not pass. Withheld entries are not counted.'}
    CandidateBand: {type: string, enum: [weak, possible, strong]}
    Verdict: {type: string, description: 'What became of a candidate; a confirmed one is a hit.', enum: [possible, confirmed, not_same_person, inconclusive]}
    Ground: {type: string, description: 'What a verdict rests on. The face is compared by a person.', enum: [face_compared, document_examined, interview, fingerprints, owner_consulted]}
    ChangePlace: {type: string, description: 'A place in the order of changes.', pattern: '^[0-9]{1,19}\.[0-9]{1,10}$'}
    VerdictInput:
      type: object
      additionalProperties: false
      required: [receipt, entry_id, verdict]
      properties:
        receipt: {type: string, minLength: 1, maxLength: 24000}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        grounds: &grounds {type: array, maxItems: 5, description: 'Needed with every verdict but `possible`.', items: {$ref: '#/components/schemas/Ground'}}
        did_not_come: &didNotCome
          type: boolean
          description: With `inconclusive`, a passenger who was referred in advance never came. It needs no ground, and closes all his leads.
        note: &note {type: string, maxLength: 300, description: 'More, if need be. Never who the traveller is: it is kept.'}
        same_as:
          type: string
          maxLength: 64
          description: The traveller is at this post already, under this ticket or record id. The leads of this search join that stop.
    DecisionInput:
      type: object
      additionalProperties: false
      required: [verdict]
      properties:
        verdict: {$ref: '#/components/schemas/Verdict'}
        grounds: *grounds
        note: *note
        revision: {type: integer, format: int64, minimum: 1, description: 'The revision that was compared; the present one by default.'}
        did_not_come: *didNotCome
        split: {type: boolean, description: 'With `possible`: this search met another traveller than the rest of its stop.'}
        same_as: {type: string, maxLength: 64, description: 'The ticket or a record of a stop of the same traveller, which this one joins.'}
        free_again:
          type: boolean
          description: |
            With `possible`, on a hit: this is the traveller who was handed over as this person before, so he has been freed since.
            `same_as` with the ticket of that handover says the same.
    VerdictTaken:
      type: object
      additionalProperties: false
      required: [id, status, awaits, kept, replayed, advice]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        status: {$ref: '#/components/schemas/Verdict'}
        awaits: {type: boolean, description: 'Another person must confirm.'}
        kept: {type: boolean, description: 'The link is down, or this is an edge post: the verdict holds here, and is sent on later.'}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
        advice: {$ref: '#/components/schemas/Advice'}
        attach_token: {type: string, description: 'Lets the account that searched attach the traveller, if the verdict passed the candidate on.'}
        stop: {$ref: '#/components/schemas/TravellerStop'}
        entry_now: {$ref: '#/components/schemas/EntryNow'}
        instruction: {$ref: '#/components/schemas/Instruction'}
        view: {$ref: '#/components/schemas/StopView'}
    Traveller:
      description: What was read or typed about a referred traveller; a name, a document or a photo at least. Nothing in it is verified.
      type: object
      additionalProperties: false
      properties:
        names: {type: array, maxItems: 5, items: {type: string, minLength: 1, maxLength: 200}}
        birth: {$ref: '#/components/schemas/PartialDate'}
        birth_place: {type: string, maxLength: 200}
        sex: {$ref: '#/components/schemas/Sex'}
        nationality: {$ref: '#/components/schemas/Country'}
        parents: {$ref: '#/components/schemas/Parents'}
        documents: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/TravellerDocument'}}
        photos: {type: array, maxItems: 2, items: {$ref: '#/components/schemas/TravellerPhoto'}}
        from_document: {type: array, maxItems: 2, description: 'What was read from a document. Otherwise it is the traveller''s word,
          which undoes no referral.', items: {$ref: '#/components/schemas/StatedField'}}
    TravellerDocument:
      type: object
      additionalProperties: false
      required: [number]
      properties:
        number: {type: string, minLength: 1, maxLength: 120}
        issuer: {$ref: '#/components/schemas/Country'}
    PhotoFile:
      type: object
      additionalProperties: false
      required: [image]
      properties:
        image: {type: string, format: byte, minLength: 4, description: 'The file, base64.'}
    TravellerPhoto:
      type: object
      additionalProperties: false
      required: [image]
      properties:
        image:
          type: string
          format: byte
          minLength: 4
          description: Base64. JPEG, PNG or WebP of at most 1 MiB is kept as it is, any other photo as `convertPhoto` gives it.
        of_document: {type: boolean, description: 'It is the photo in the document, not one of the person present.'}
    AttachmentInput:
      type: object
      additionalProperties: false
      required: [token, traveller]
      properties:
        token: {type: string, minLength: 1, maxLength: 100}
        traveller: {$ref: '#/components/schemas/Traveller'}
    AttachmentState:
      type: string
      description: '`absent`: none was sent, or it is still on its way. `unreachable`: a node that may hold it does not answer.'
      enum: [present, absent, unreachable, erased]
    Attachment:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        warnings: {type: array, description: 'Those of the view, with these papers.', items: {$ref: '#/components/schemas/StopWarning'}}
        state: {$ref: '#/components/schemas/AttachmentState'}
        keep_until: {type: string, format: date-time, description: 'It is erased then at the latest, as the record stands now.'}
        comparison: {type: array, description: 'The traveller beside the entry as it is now or, for a hit, as it was compared.', items: {$ref: '#/components/schemas/FieldComparison'}}
        traveller: {$ref: '#/components/schemas/Traveller'}
        evidence:
          type: array
          description: The `evidence` of the stop's view, brought up to date with these papers.
          items: {$ref: '#/components/schemas/PersonEvidence'}
        original: {$ref: '#/components/schemas/Traveller'}
        corrected_at: {type: string, format: date-time, description: 'When the second line corrected `traveller`. `original` is the officer''s.'}
        corrected_by: {type: string, description: 'The login or id of that account.'}
        lost: {type: boolean, description: 'With `absent`: this record had a traveller, and no node has it any more.'}
        original_in_error: {type: boolean, description: 'What the officer sent is marked as an error, and left out.'}
    Measure: {type: string, description: 'What was done after a hit.', enum: [arrested, refused, handed_over, released]}
    FollowUpInput:
      type: object
      additionalProperties: false
      required: [measure]
      properties:
        measure: {$ref: '#/components/schemas/Measure'}
        validity_checked: {type: boolean, description: 'The owner was called and asks for this measure; see `needs_owner` of the instruction. The audit event notes it also where it is not needed, as at a post that is cut off.'}
        recipient: {type: string, maxLength: 200, description: 'With `handed_over`. Another recipient makes a further handover.'}
        escaped: {type: boolean, description: 'With `released`: the person has escaped. See `takes_escape` of the instruction.'}
        ordered_by: {type: string, maxLength: 200, description: 'Who gave the order by phone or radio. See `takes_word`.'}
        in_error: {type: string, minLength: 1, maxLength: 200, description: 'Marks an earlier `measure` as an error, for this reason.'}
        reviewed: {type: boolean, description: 'A supervisor has reviewed an earlier `measure` that awaited it.'}
        recorded_at:
          type: string
          format: date-time
          x-go-type-skip-optional-pointer: false
          description: The `at` of that earlier measure. The default is the last one of its kind.
    FollowUp:
      type: object
      additionalProperties: false
      required: [measure, by, at]
      properties:
        measure: {$ref: '#/components/schemas/Measure'}
        by: {type: string, description: 'The account that recorded it.'}
        by_login: {type: string}
        at: {type: string, format: date-time}
        owner_agreed: {type: boolean, description: 'It rests on the owner''s word, since the alert no longer supported it.'}
        kept: {type: boolean, description: 'It was recorded without the cluster; `at` is that post''s clock.'}
        recipient: {type: string, description: 'The authority that has taken the person over.'}
        escaped: {type: boolean, description: 'The measure reads `released`, but the person has escaped.'}
        ordered_by: {type: string, description: 'On whose word a post acted while it was cut off. That is no confirmation.'}
        call: {type: string, description: '`made` or `not_recorded`, if the owner had to confirm the alert first.'}
    ReferredDocument:
      description: The record is about a reported document, whose report `entry_id` names. The other fields go when the report is erased.
      type: object
      additionalProperties: false
      required: [report_id]
      properties:
        report_id: {$ref: '#/components/schemas/EntryId'}
        number: {type: string}
        number_to: {type: string}
        issuer: {$ref: '#/components/schemas/Country'}
        status: {$ref: '#/components/schemas/ReportStatus'}
        withdrawn: {type: boolean, description: 'The report counts no more.'}
        compared_number: {type: string, description: 'The number that was examined, if the report now has another.'}
    Referral:
      description: What the account that searched may know of an adjudication. Once an ending orders the release, even a hit reads `inconclusive`.
      type: object
      additionalProperties: false
      required: [id, entry_id, status, awaits, searched_at, changed_at, advice]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        entry_name: {type: string, description: 'As a lead shows it; once the entry has ended, only beside the instruction that follows.'}
        document: {$ref: '#/components/schemas/ReferredDocument'}
        status: {$ref: '#/components/schemas/Verdict'}
        awaits: {type: boolean, description: 'Somebody has confirmed; another person must.'}
        measure: {$ref: '#/components/schemas/Measure'}
        searched_at: {type: string, format: date-time}
        changed_at: {type: string, format: date-time}
        advice: {$ref: '#/components/schemas/Advice'}
        entry_now: {$ref: '#/components/schemas/EntryNow'}
        receipt: {type: string, description: 'Present while the record awaits this account''s confirmation. It serves as the lead''s receipt.'}
        colleague: {type: boolean, description: 'Another account of this post searched.'}
        instruction: {$ref: '#/components/schemas/Instruction'}
        stop: {$ref: '#/components/schemas/TravellerStop'}
        conflict: {$ref: '#/components/schemas/RecordConflict'}
        unsettled: {type: boolean, description: 'A mere namesake. Until the second line confirms, officers get no `entry_name`, and
          nothing of the entry in `entry_now`.'}
        view: {$ref: '#/components/schemas/StopView'}
    ReferralList:
      type: object
      additionalProperties: false
      required: [items, version, current]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Referral'}}
        version: {type: string}
        current: {type: boolean, description: 'False while the link is down: decisions that were made elsewhere may be missing.'}
    Shift:
      type: object
      additionalProperties: false
      required: [since, searches, alerts]
      properties:
        since: {type: string, format: date-time}
        searches: {type: integer, description: 'Searches of the account that this node answered.'}
        alerts: {type: integer, description: 'Those with the outcome `refer`.'}
        skipped: {type: integer, description: 'Those whose lead or question the account left open.'}
    VerdictStep:
      type: object
      additionalProperties: false
      required: [verdict, by, role, at, kept, late]
      properties:
        verdict: {$ref: '#/components/schemas/Verdict'}
        grounds: {type: array, items: {$ref: '#/components/schemas/Ground'}}
        note: {type: string}
        by: {type: string, description: 'The account.'}
        by_login: {type: string, description: 'POST/LOGIN for an account of an edge post. Absent for one that is not known here.'}
        role: {$ref: '#/components/schemas/Role'}
        post: {type: string}
        at: {type: string, format: date-time}
        kept: {type: boolean, description: 'It was first recorded at an edge post, or at a node that was cut off; `at` is that clock.'}
        late: {type: boolean, description: 'Others had decided, or the entry had ended, when it arrived; it changed nothing.'}
        revision: {type: integer, format: int64, description: 'The revision of the entry that was compared.'}
        void: {type: boolean, description: 'It does not count, because the entry''s identity has changed or an opposite decision met it.'}
        given_on: {type: string, description: 'The record of the same stop and listed person on which the verdict was given, if not this one.'}
        splits: {type: boolean, description: 'It has made a stop of its own of this search. `late` is set too.'}
        did_not_come: {type: boolean, description: 'Nobody has seen the passenger.'}
        dissents: {type: boolean, description: 'An officer denies another''s confirmation, and the second line decides. `late` is set too.'}
        free_again: {type: boolean, description: 'It says that this is the traveller of an earlier handover. `late` is set too.'}
    Adjudication:
      description: |
        What people made of one candidate of one lead. It holds nothing of the traveller. Only the service that stopped the
        traveller finds it, and those that may see the entry's identity. `cannot_clear` says why the reader could give no
        clearance here and now, whatever the verdict.
      type: object
      additionalProperties: false
      required: [id, entry_id, revision, status, awaits, discreet, query_id, band, carried_by, searched_at, searched_by, node, opened_at, changed_at, keep_until, steps, place]
      properties:
        overdue: {type: boolean, description: 'The traveller is at the post for longer than `custody` of the policy says.'}
        block: {type: string, description: 'Why this country does not act on a partner''s alert, such as `refused` or `paused`.'}
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64, description: 'The entry''s, as the lead showed it.'}
        action: {$ref: '#/components/schemas/Action'}
        status: {$ref: '#/components/schemas/Verdict'}
        object: {$ref: '#/components/schemas/ObjectKind'}
        stolen_machine: {type: string, description: 'The thief of this machine may have made the record, or a verdict in it.'}
        predates_restore: {type: boolean, description: 'The record is undecided and of a search before the last restore, which may have lost its decision.'}
        history_gap: {$ref: '#/components/schemas/HistoryGap'}
        awaits: {type: boolean, description: 'Somebody has confirmed; another person must.'}
        discreet: {type: boolean, description: 'The first line was not shown the candidate.'}
        query_id: {type: string, description: 'Of the search; its audit event is on `node`.'}
        band: {$ref: '#/components/schemas/CandidateBand'}
        carried_by: {type: array, items: {$ref: '#/components/schemas/EvidenceKind'}}
        rule: {$ref: '#/components/schemas/ReferralRule'}
        searched_at: {type: string, format: date-time}
        searched_by: {type: string}
        node: {type: string}
        post: {type: string}
        opened_at: {type: string, format: date-time}
        changed_at: {type: string, format: date-time}
        decided_at: {type: string, format: date-time}
        keep_until: {type: string, format: date-time, description: 'It is deleted then.'}
        steps: {type: array, items: {$ref: '#/components/schemas/VerdictStep'}}
        place: {$ref: '#/components/schemas/ChangePlace'}
        clearance: {$ref: '#/components/schemas/Clearance'}
        cannot_clear: {$ref: '#/components/schemas/Advice'}
        entry_name: {type: string, description: 'The entry''s first name as it is now, for readers who may see it.'}
        searched_by_login: {type: string, description: 'Absent for an API key, or an account that is not known here.'}
        document: {$ref: '#/components/schemas/ReferredDocument'}
        follow_ups: {type: array, description: 'What was done after the hit, oldest first.', items: {$ref: '#/components/schemas/FollowUp'}}
        entry_now: {$ref: '#/components/schemas/EntryNow'}
        attention:
          type: string
          enum: [release, skipped, dismissed, call_owner, hand_over, conflict, raised, held_twice]
          description: |
            Why the second line must look although no referral waits. `release`: the traveller is to be released; it lasts until
            the measure `released`, at most an hour for a referral, 72 hours for a hit and 30 days after an arrest.
            `call_owner`: only the owner can say whether somebody is to be kept, or there is news for the authority that has him.
            `hand_over`: the alert was executed, and the handover is not recorded yet.
            `raised`: within a day of a sighting, the entry has come to ask for what takes two confirmations (for 72 hours).
            `held_twice`: another traveller is held as the same person.
            `conflict`: a post has decided alone, and did not know all that the cluster knew (for 72 hours), or a measure awaits a review.
            `skipped`: the officer gave no verdict. `dismissed`: officers alone closed a strong lead, or one person has
            dismissed against a confirmation or cleared after a revocation; another person gives
            the same verdict to agree, or `possible` to reopen it.
        instruction: {$ref: '#/components/schemas/Instruction'}
        stop: {$ref: '#/components/schemas/TravellerStop'}
        merged_from: {$ref: '#/components/schemas/EntryId'}
        overruled: {type: boolean, description: 'A dismissal against a confirmation, or a clearance after a revocation, awaits review.'}
        compared_revision: {type: integer, format: int64, description: 'The revision that was last confirmed, or else referred.'}
        conflict: {$ref: '#/components/schemas/RecordConflict'}
        unsent: {type: boolean, description: 'Some of it is still in this node''s outbox, and unknown to the cluster.'}
        unsettled: {type: boolean, description: 'A mere namesake: the traveller could not answer or, with `attention: skipped`, the
          officer left the question open.'}
        view: {$ref: '#/components/schemas/StopView'}
        minor: {type: boolean, description: 'The record is `discreet` only because the listed person is a minor: fetch the child.'}
        case_reference: {type: string, description: 'Of the entry; only in a sorted list, and for those who may read it.'}

    EndKind:
      type: string
      enum: [executed, lifted, mistaken, merged, expired]
      description: |
        How an alert ended. `lifted` and `mistaken` release whoever no other alert keeps. After `executed` a recorded arrest goes on to
        its handover. Otherwise a post that holds somebody calls the owner. `merged` comes from `mergeEntry` alone.
    RecordConflict:
      type: string
      enum: [alert_ended, alert_changed, decided_otherwise, account_revoked, verdicts_missing]
      description: What a post did not know when it decided without the cluster. The instruction's `notice` says it in words.
    Order:
      type: string
      enum: [decide, confirm, compare_again, act, check_validity, hand_over, call_owner, release, other_lead, none]
      description: |
        `decide`: the second line decides. `confirm`: another person must confirm. `compare_again`: the entry's identity has changed,
        and earlier verdicts are void. `act`: do what `action` says. `check_validity`: the node can't tell whether the alert holds,
        or is searching a held person again before his release.
        `hand_over`: the alert was executed, and the person stays held. `call_owner`: only the owner can say whether the person stays
        held. `release`: let the traveller go. `other_lead`: another record of the stop keeps the traveller.
    Ticket:
      description: The number by which people name a stop. Two stops can share one, so programs go by ids.
      type: string
      pattern: '^[0-9]{3}-[0-9]{3}$'
      example: 482-913

    TravellerStop:
      description: |
        One referred traveller at one post, with all the leads against him. `instruction` is the one order for him. It comes from the
        record `record_id`, which takes the next verdict or measure. A discreet lead is no part of a stop.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      required: [id, ticket, record_id, instruction, since, at_post, held, leads]
      properties:
        id: {type: string, description: 'The id of the stop''s first search.'}
        ticket: {$ref: '#/components/schemas/Ticket'}
        record_id: {$ref: '#/components/schemas/EntryId'}
        instruction: {$ref: '#/components/schemas/Instruction'}
        since: {type: string, format: date-time, description: 'The time of the first search.'}
        at_post: {type: boolean, description: 'The traveller waits or is held, or his release is ordered and not yet recorded.'}
        held: {type: boolean, description: 'He is at the post on a hit, or under arrest.'}
        measure: {$ref: '#/components/schemas/Measure'}
        leads: {type: array, description: 'The records of the stop that the reader may know of.', items: {$ref: '#/components/schemas/StopLead'}}

    StopView:
      description: What the reader may see of a record's whole stop. The handover page and the court file show the same.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      properties:
        warnings: {type: array, description: 'Show each, whatever its kind.', items: {$ref: '#/components/schemas/StopWarning'}}
        evidence:
          type: array
          description: What the searches found for and against each listed person, the record's own first.
          items: {$ref: '#/components/schemas/PersonEvidence'}
        warrants: {type: array, description: 'The alerts of the stop, if there are several.', items: {$ref: '#/components/schemas/StopWarrant'}}
        photos: {type: array, description: 'Of the listed person, from all his warrants.', items: {$ref: '#/components/schemas/ListedPhoto'}}
        custody: {type: array, description: 'The measures of the stop, oldest first.', items: {$ref: '#/components/schemas/CustodyStep'}}
        held_by: {type: string, description: 'The authority that took the person over last. Nobody here knows whether it still has him.'}
    PersonEvidence:
      description: How the traveller compares with one listed person, over all that person's warrants.
      type: object
      additionalProperties: false
      required: [entry_ids, lines]
      properties:
        entry_ids: {type: array, items: {type: string}}
        name: {type: string, description: 'The listed person''s, in a stop with several.'}
        lines: {type: array, description: 'Never fold away those `against`.', items: {$ref: '#/components/schemas/EvidenceLine'}}
        notes: {type: array, description: 'What `lines` say in brackets.', items: {$ref: '#/components/schemas/EvidenceNote'}}
        question:
          description: Present if the face or birth differs. Ask it of whoever confirms, and send the answer, if any, as the `note`.
          allOf: [{$ref: '#/components/schemas/Advice'}]

    EvidenceLine:
      type: object
      additionalProperties: false
      required: [side, text]
      properties:
        side: {type: string, description: '`against` the lead, `for` it, `undecided` or `not_compared`.'}
        agreement: {type: string, description: '`same`, `similar` or `different`. Absent where nothing is judged.'}
        kinds: {type: array, description: 'Absent from a remark on all the evidence.', items: {$ref: '#/components/schemas/EvidenceKind'}}
        text: {$ref: '#/components/schemas/Advice'}

    EvidenceNote:
      description: Which alias matched, or how one kind of evidence differs, in a few words.
      type: object
      additionalProperties: false
      required: [kind, text]
      properties:
        kind: {$ref: '#/components/schemas/EvidenceKind'}
        text: {$ref: '#/components/schemas/Advice'}

    StopWarning:
      type: object
      additionalProperties: false
      required: [kind, text]
      properties:
        kind:
          type: string
          description: |
            `specimen`, `armed`, `violent`, `escape_risk`, `minor`, `stolen_document`, `reported_document`, `caveat`, `already_arrested`,
            `cleared_document`, `action_changed`, `awaits_review`, `own_national` or `overdue`; papers also have `history_gap`.
            The marks of a stop are `stolen_machine`, `lost_machine`, `account_disabled`, `account_demoted`, `mistaken`, `no_call`,
            `freed`, `other_alert` and `namesake_cleared`. Kinds may be added. A mark also has `brief`.
        text: {$ref: '#/components/schemas/Advice'}
        brief: {$ref: '#/components/schemas/Advice'}
    StopWarrant:
      type: object
      additionalProperties: false
      required: [record_id, entry_id, same_person]
      properties:
        record_id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        same_person: {type: boolean, description: 'It is for the listed person of the record that was read.'}
        case_reference: {type: string}
        offence: {type: string}
        legal_basis: {type: string}
    ListedPhoto:
      type: object
      additionalProperties: false
      required: [entry_id, face_id]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        face_id: {type: string}
    CustodyStep:
      type: object
      additionalProperties: false
      required: [record_id, follow_up]
      properties:
        record_id: {$ref: '#/components/schemas/EntryId'}
        follow_up: {$ref: '#/components/schemas/FollowUp'}
        awaits_review: {type: boolean}
        in_error: {type: string, description: 'Why the measure does not count.'}
        reviewed_by: {type: string, description: 'The login, or else the account, that has reviewed it or marked it as an error.'}
        reviewed_at: {type: string, format: date-time}

    StopLead:
      description: One record of a stop.
      type: object
      additionalProperties: false
      required: [id, entry_id, status, order, title]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        entry_name: {type: string, description: 'The listed person''s name, for readers who may see it.'}
        status: {$ref: '#/components/schemas/Verdict'}
        order: {$ref: '#/components/schemas/Order'}
        title: {$ref: '#/components/schemas/Advice'}
        warnings: {type: array, items: {$ref: '#/components/schemas/SafetyWarning'}}

    Instruction:
      description: |
        What to do about a record now. Act on `order` alone, and show `notice`, which tells of a cut link or a conflict.
        The fields after `advice` come with an `Adjudication`. A `Referral` has those on measures and the handover page.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      required: [state, order, title, advice]
      properties:
        state:
          type: string
          enum: [unreferred, referred, awaiting, voided, dismissed, hit, executed, unsettled, ended, superseded, handed_over, closed]
        order: {$ref: '#/components/schemas/Order'}
        action: {$ref: '#/components/schemas/Action'}
        title: {$ref: '#/components/schemas/Advice'}
        notice: {$ref: '#/components/schemas/Advice'}
        has_dissent: {type: boolean, description: 'An officer disputes a confirmation, and `notice` says to keep the traveller.'}
        advice: {$ref: '#/components/schemas/Advice'}
        measures: {type: array, description: 'The measures that may be recorded.', items: {$ref: '#/components/schemas/Measure'}}
        needs_owner: {type: boolean, description: 'Every measure but `released` needs `validity_checked`.'}
        verdicts: {type: array, description: 'The second line''s verdicts that would count.', items: {$ref: '#/components/schemas/Verdict'}}
        can_print: {type: boolean, description: 'There is a handover page.'}
        can_clear: {type: boolean, description: 'The reader can give the traveller a clearance.'}
        takes_escape: {type: boolean, description: 'An escape may be recorded.'}
        takes_word: {type: boolean, description: 'The node is cut off, and takes any measure with `ordered_by`.'}
        can_say_free_again: {type: boolean, description: 'Somebody was handed over as this person before, and `free_again` is taken.'}
        asks_call: {type: boolean, description: 'The owner must confirm the alert first. A measure without `validity_checked` is marked.'}
        can_split: {type: boolean, description: 'The search was joined with an earlier one, and `split` takes that back.'}
    RelistInput:
      description: The dates default to those of the ended entry. `expires_at` is required if that one has passed.
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 3, maxLength: 500, pattern: '\S'}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
    MergeInput:
      type: object
      additionalProperties: false
      required: [into, reason]
      properties:
        into: {$ref: '#/components/schemas/EntryId'}
        reason: {type: string, minLength: 3, maxLength: 500, pattern: '\S'}
    CorrectionInput:
      type: object
      additionalProperties: false
      required: [traveller]
      properties:
        traveller: {$ref: '#/components/schemas/Traveller'}
        in_error:
          type: string
          enum: [correction, original]
          description: |
            Says what was about somebody else; `traveller` is then empty. `correction` erases the last correction with its
            photos. `original` keeps the officer's traveller off every screen and paper.
            Confirmations that may rest on the error become void.
        corrected_at:
          type: string
          format: date-time
          description: |
            The attachment's `corrected_at` as you have read it. If it has another by now, the answer is 412. Send it with
            `in_error: correction`, or a repeated request erases the correction before too.
    Arrest:
      description: The listed person was arrested, and no release is recorded.
      type: object
      additionalProperties: false
      required: [at, country, notice]
      properties:
        at: {type: string, format: date-time}
        country: {$ref: '#/components/schemas/Country'}
        post: {type: string}
        notice: {$ref: '#/components/schemas/Advice'}
    Stop:
      description: |
        One stop on one entry, cut from the person's case. `id` is that of the record or, with `partner`, of the hit report. `title` words
        the `outcome`, and `to_check` is what the owner must find out before he ends or keeps the entry.
      type: object
      additionalProperties: false
      required: [id, entry_id, at, held, task]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        entry_name: {type: string}
        partner: {$ref: '#/components/schemas/Country'}
        post: {type: string}
        at: {type: string, format: date-time, description: 'The time of the last verdict or measure.'}
        held: {type: boolean, description: 'Held at the post. It is false after a handover, since nobody here knows that of an authority.'}
        measure: {$ref: '#/components/schemas/Measure'}
        task: {type: boolean, description: 'The owner must act on this arrest: end the entry, or keep it by a later review date.'}
        calls_owner: {type: boolean, description: 'The post must call the owner, who says whether the traveller is to be kept.'}
        ticket: {type: string, description: 'The number of the stop. A partner on an older version reports none.'}
        since: {type: string, format: date-time, description: 'When the traveller was stopped or, without a `ticket`, last decided on.'}
        erased: {type: boolean, description: 'The entry is no longer stored.'}
        free: {type: boolean, description: 'In `list_again` and `ended`: the person was confirmed, and is free again.'}
        escaped: {type: boolean, description: 'He is `free` by an escape.'}
        specimen: {type: boolean, description: 'An exercise.'}
        person_id: {$ref: '#/components/schemas/EntryId'}
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        held_twice: {type: boolean, description: 'Another traveller is held as this person too. `task` is set: call both posts.'}
        in_favour: &inFavour
          type: array
          x-go-type-skip-optional-pointer: false
          description: What the search found against the lead, such as another face. Show it wherever the stop appears.
          items: {$ref: '#/components/schemas/Advice'}
        on_document: {type: boolean, description: '`entry_id` is that of a reported document.'}
        title: {$ref: '#/components/schemas/Advice'}
        to_check: {$ref: '#/components/schemas/Advice'}
        warnings: &marks
          type: array
          description: The marks of the stop, such as a stolen machine. Show them wherever the stop appears.
          items: {$ref: '#/components/schemas/StopWarning'}
    FreedomInput:
      type: object
      additionalProperties: false
      properties:
        in_error: {type: boolean, description: 'Takes the word back: nobody knows that he is free.'}
        reason: {type: string, maxLength: 200, description: 'How the owner knows. It goes into the audit log.'}

    SightingInput:
      type: object
      additionalProperties: false
      required: [receipt]
      properties:
        receipt: {type: string, minLength: 1, maxLength: 2000, description: 'That of the lead''s object.'}
        note: {type: string, maxLength: 300, description: 'Such as the direction of travel. It must not say who anybody is.'}
        traveller: {$ref: '#/components/schemas/Traveller'}

    StopOutcome:
      type: string
      enum: [waiting, seen, turned_back, held, handed_over, released, escaped, ruled_out, not_identified, did_not_come, freed, handed_over_before,
        object_seen]
      description: |
        What has become of a traveller who came up as a listed person. `seen`: he was confirmed, and nothing asked to keep him.
        `released`: he was confirmed and held, and is free again. `not_identified`: nobody could tell, or he left before a decision.
        `freed`: he was handed over, and is known to be free again. `handed_over_before`: he was handed over on another ground.
        `object_seen`: the person's boat, vehicle or phone was seen, and nobody was compared.
    PersonCase:
      type: object
      additionalProperties: false
      required: [person_id, warrants, stops, clearances, tasks]
      properties:
        person_id: {$ref: '#/components/schemas/EntryId'}
        name: {type: string}
        warrants: {type: array, description: 'The one that was asked for comes first.', items: {$ref: '#/components/schemas/CaseWarrant'}}
        stops: {type: array, description: 'The newest first.', items: {$ref: '#/components/schemas/CaseStop'}}
        clearances: {type: array, description: 'Up to 100 of each warrant.', items: {$ref: '#/components/schemas/ListedClearance'}}
        tasks: {type: array, description: 'Those of the caller''s service, the most urgent first.', items: {$ref: '#/components/schemas/CaseTask'}}
        more: {type: boolean, description: 'A warrant has more than 200 stops, and older ones are left out.'}
        partial: {type: boolean, description: 'The node is cut off or an edge post. It has its own stops, and the arrests that it has heard of.'}
    Listing:
      description: A time for which an entry was on the list.
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, format: date-time}
        withdrawn: {type: string, format: date-time}
        end_kind: {$ref: '#/components/schemas/EndKind'}
    CaseWarrant:
      type: object
      additionalProperties: false
      required: [entry_id]
      properties:
        listings: {type: array, description: 'The oldest first.', items: {$ref: '#/components/schemas/Listing'}}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        name: {type: string}
        document: {$ref: '#/components/schemas/ReferredDocument'}
        owner: {type: string}
        action: {$ref: '#/components/schemas/Action'}
        case_reference: {type: string}
        offence: {type: string}
        expires_at: {type: string, format: date-time}
        ended: {type: string, description: 'Why it is not in force, as in `EntryNow`.'}
        end_kind: {$ref: '#/components/schemas/EndKind'}
    CaseStop:
      description: One traveller at one post. `id` is that of a record or of a partner's report. `action` is the one that held then.
      type: object
      additionalProperties: false
      required: [id, entry_ids, country, since, at, outcome, title]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_ids: {type: array, description: 'The warrants on which he came up.', items: {type: string}}
        country: {$ref: '#/components/schemas/Country'}
        post: {type: string}
        ticket: {type: string}
        since: {type: string, format: date-time, description: 'When he was stopped.'}
        at: {type: string, format: date-time, description: 'The time of the last verdict or measure.'}
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        title: {$ref: '#/components/schemas/Advice'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        grounds: {type: array, description: 'Those of the verdict. A partner reports none.', items: {$ref: '#/components/schemas/Ground'}}
        action: {$ref: '#/components/schemas/Action'}
        calls_owner: {type: boolean, description: 'The post waits for the owner''s word.'}
        held_twice: {type: boolean, description: 'Another traveller is held as this person too.'}
        in_favour: *inFavour
        evidence:
          type: array
          description: How he compared. Of a stop abroad, this is all that tells of a false identity.
          items: {$ref: '#/components/schemas/EvidenceLine'}
        shown: {$ref: '#/components/schemas/ShownIdentity'}
        shown_unreachable: {type: boolean, description: 'The node that may have his identity does not answer.'}
        warnings: *marks
        handed_over_at: {type: string, format: date-time, description: 'He had been handed over by then. Nobody here knows what followed.'}
        can_be_freed: {type: boolean, description: 'The caller can say that he is free again.'}
        note: {type: string, description: 'What the officer noted of a sighted object.'}
    ShownIdentity:
      description: The identity under which a confirmed traveller came, while it is kept. Nothing in it is verified.
      type: object
      additionalProperties: false
      properties:
        names: {type: array, items: {type: string}}
        birth: {type: string}
        nationality: {type: string}
        documents: {type: array, items: {$ref: '#/components/schemas/TravellerDocument'}}
    CaseTask:
      type: object
      additionalProperties: false
      required: [kind, text, stop_ids, entry_ids]
      properties:
        kind: {type: string, description: '`held_twice`, `ask_authority`, `call_post`, `list_again`, `escaped`, `check_stop` or `end_or_keep`. Show `text` whatever it is.'}
        urgent: {type: boolean, description: 'Somebody who may be innocent is kept until it is done.'}
        text: {$ref: '#/components/schemas/Advice'}
        stop_ids: {type: array, items: {type: string}}
        entry_ids: {type: array, items: {type: string}}
    StopList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Stop'}}
        hidden: {type: integer, description: 'With `partner` or `edge_post`: how many more there are that the caller may not see.'}
        ended:
          type: array
          description: |
            The newest 20 hits of the last 30 days whose person was only seen or has left the post, and all escapes that are a `task`.
            An escape is one until the entry is changed or ended. Today's tasks have those escapes, and the sightings of 72 hours.
          items: {$ref: '#/components/schemas/Stop'}
        list_again:
          type: array
          description: |
            Alerts closed as executed whose traveller was ruled out, was not identified or is free again. Each stays until the person is
            listed again or the ending is corrected, and meanwhile its entry is not erased by age.
          items: {$ref: '#/components/schemas/Stop'}
    ListedClearance:
      description: A clearance. Of one that a `partner` gave, only the post and the dates are known.
      type: object
      additionalProperties: false
      required: [id, entry_id, at, until]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        entry_name: {type: string}
        partner: {$ref: '#/components/schemas/Country'}
        post: {type: string}
        at: {type: string, format: date-time}
        until: {type: string, format: date-time}
        by: {type: string, description: 'The login or id of the account that gave it, or a partner''s pseudonym.'}
        reason: {type: string}
        misused_identity: {type: boolean}
        unconfirmed: {$ref: '#/components/schemas/UnconfirmedClearance'}
        barred: {type: boolean, description: 'It has no effect, because the entry lists one of its documents.'}
        grounds:
          type: array
          x-go-type-skip-optional-pointer: false
          description: Those on which the traveller was ruled out.
          items: {$ref: '#/components/schemas/Ground'}
    ClearanceList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ListedClearance'}}
        more: {type: boolean, description: '`limit` has left older ones out.'}
        version: {type: string, description: Changes whenever this list does.}
    EntryNow:
      description: |
        The entry or reported document of a record, as the answering node has it now. What follows from it is in the record's
        `instruction`: an ending is not always a release. `stamp` says how old the node's list and its partners' lists are.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      required: [stamp]
      properties:
        ended:
          type: string
          enum: [withdrawn, suspended, expired, erased, removed]
          description: |
            `removed`: a copy from a partner or the home cluster, or a provisional entry, has left the list. Absent where the alert
            was executed and this record's case goes on.
        unknown: {type: boolean, description: 'This node does not have the entry, which may be a provisional one at another node.'}
        advice: {$ref: '#/components/schemas/Advice'}
        changed: {type: boolean, description: 'The entry has changed since the search.'}
        changes:
          type: array
          description: What changed, if this cluster owns the entry. Officers get the names of the fields that a lead shows, without values.
          items: {$ref: '#/components/schemas/FieldChange'}
        action: {$ref: '#/components/schemas/Action'}
        warnings: {type: array, items: {$ref: '#/components/schemas/SafetyWarning'}}
        caveats: {type: array, items: {type: string}}
        contact: {type: string}
        faces: {type: array, description: 'The ids of the entry''s faces, if the reader may see photos.', items: {type: string}}
        stamp: {$ref: '#/components/schemas/Stamp'}
        may_have_expired: {$ref: '#/components/schemas/MayHaveExpired'}
        end_kind: {$ref: '#/components/schemas/EndKind'}
        revision: {type: integer, format: int64, description: 'Name it in a decision, as the revision that was compared.'}
        owner: {type: string, description: 'The service and country that own the alert.'}
        births: {type: array, description: 'As a lead shows them.', items: {$ref: '#/components/schemas/Birth'}}

    OpenReferral:
      description: Somebody who waits or is held at the caller's post. That traveller may be this one, or a namesake.
      type: object
      additionalProperties: false
      required: [id, entry_id, searched_at]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        searched_at: {type: string, format: date-time}
        colleague: {type: boolean, description: 'Another account searched.'}
        ticket: {$ref: '#/components/schemas/Ticket'}
        same_papers: {type: boolean, description: 'Only in a manifest: that traveller was referred with all that this row says.'}

    SkipInput:
      type: object
      additionalProperties: false
      required: [receipt]
      properties:
        receipt: {type: string, minLength: 1, maxLength: 24000}
        entry_ids: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/EntryId'}}

    FieldComparison:
      description: One field of the traveller beside the entry's. A field that neither has is left out.
      type: object
      additionalProperties: false
      required: [field, agreement]
      properties:
        field: {type: string, enum: [name, birth, birth_place, sex, nationality, father, mother, document, marks]}
        traveller: {type: array, items: {type: string}}
        entry: {type: array, items: {type: string}}
        agreement: {type: string, enum: [same, similar, different, unknown], description: '`unknown`: one side has nothing to compare.'}
        stated: {type: boolean, description: 'The parent or birthplace is the traveller''s word, and was not read from a document.'}
        note:
          description: Which alias matched, or how the two sides differ. Absent where `agreement` says all.
          allOf: [{$ref: '#/components/schemas/Advice'}]
    ClearanceInput:
      type: object
      additionalProperties: false
      required: [documents, until, reason]
      properties:
        documents: {type: array, minItems: 1, maxItems: 4, description: 'The numbers of the traveller''s documents, as printed.', items: {type: string, minLength: 1, maxLength: 40}}
        until: {type: string, format: date-time, description: 'A year ahead at most.'}
        misused_identity: {type: boolean}
        reason: {type: string, minLength: 10, maxLength: 300, description: 'Kept with the decision; never who the traveller is.'}
    CaseAct: {type: string, enum: [note, measure, notified, harmless, subjects_told, searched, extended, answered, closed]}
    CaseReply: {type: string, enum: [restricted, disclosed]}
    IncidentInput:
      type: object
      additionalProperties: false
      required: [title, known_at, text]
      properties:
        title: {type: string, minLength: 3, maxLength: 200, description: 'What happened, in a line that everybody may read who sees the cluster''s status.'}
        known_at: {type: string, format: date-time, description: 'When somebody noticed.'}
        text: {type: string, minLength: 3, maxLength: 4000, description: 'What is known: which data, about how many people, what may follow.'}
    WebhookInput:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, minLength: 9, maxLength: 500, pattern: '^https://', description: 'Where messages go. What comes after the host may hold a password.'}
        certificates: {type: string, maxLength: 32768, description: 'Certificates in PEM that the receiver''s must rest on; without them those that the node''s machine trusts.'}
    Webhook:
      type: object
      additionalProperties: false
      required: [name, url, by, at]
      properties:
        name: {type: string}
        url: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
        noted_at: {type: string, format: date-time, description: 'When it was last noted how far the receiver is.'}
        fault: {$ref: '#/components/schemas/WebhookFault'}
        disabled: {type: boolean, description: 'The receiver has answered 410, and gets nothing until the webhook is set again.'}
        set_aside: {type: array, x-go-type-skip-optional-pointer: false, description: 'The last 50 messages that the receiver refused while it took others.', items: {$ref: '#/components/schemas/WebhookMessage'}}
        given_up: {type: integer, description: 'Earlier refused messages, which are neither listed nor tried any more.'}
        former_secret_until: {type: string, format: date-time, description: 'Until when the secret before the present one signs too.'}
    WebhookMessage:
      type: object
      additionalProperties: false
      required: [id, adjudication_id, changed_at, fault]
      properties:
        id: {type: string, description: 'Its `webhook-id`.'}
        adjudication_id: {type: string, description: 'The record that it is about.'}
        changed_at: {type: string, format: date-time}
        fault: {$ref: '#/components/schemas/WebhookFault'}
    WebhookList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
    WebhookFault:
      type: string
      description: '`unreachable`, `untrusted` (its certificate), or `status_` and what it answered.'
    WebhookWritten:
      type: object
      additionalProperties: false
      required: [name, secret, index]
      properties:
        name: {type: string}
        secret: {type: string, description: 'What the receiver verifies messages with. It is a credential.'}
        index: {type: integer, format: int64}
        former_secret_until: {type: string, format: date-time, description: 'Until when the replaced secret signs too. Absent if there was none.'}
    WebhookTested:
      type: object
      additionalProperties: false
      required: [taken]
      properties:
        taken: {type: boolean}
        fault: {$ref: '#/components/schemas/WebhookFault'}
    AlarmTrials:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AlarmTrial'}}
    AlarmTrial:
      type: object
      additionalProperties: false
      required: [receiver]
      properties:
        receiver: {type: string, description: 'A mail address, or `webhook` and its name.'}
        fault: {type: string, description: 'Why it did not take the test; absent if it did.'}
    CanaryInput:
      type: object
      additionalProperties: false
      required: [entry_id, reason]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        reason: {type: string, minLength: 3, maxLength: 100}
        drop: {type: boolean, description: 'No more.'}
    Canary:
      type: object
      additionalProperties: false
      required: [entry_id, reason, by, at]
      properties:
        by_name: {type: string, description: 'The login or label of `by`, if it is known.'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        reason: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
    CanaryList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Canary'}}
    SubjectRequestInput:
      type: object
      additionalProperties: false
      required: [kind, title, received_at, claimant]
      properties:
        kind: {type: string, enum: [access, rectification]}
        title: {type: string, minLength: 3, maxLength: 200, description: 'How it came in. It names nobody.'}
        received_at: {type: string, format: date-time}
        due: {type: string, format: date-time}
        claimant: {$ref: '#/components/schemas/Claimant'}
    Claimant:
      type: object
      additionalProperties: false
      required: [names, contact, proof]
      properties:
        names: {type: array, minItems: 1, maxItems: 5, items: {$ref: '#/components/schemas/ProbeName'}}
        birth: {$ref: '#/components/schemas/ProbeBirth'}
        documents: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/ProbeDocument'}}
        contact: {type: string, minLength: 3, maxLength: 200, description: 'Where the answer goes.'}
        proof: {type: string, minLength: 3, maxLength: 200, description: 'How their identity was checked.'}
    CaseStepInput:
      type: object
      additionalProperties: false
      required: [act, text]
      properties:
        act: {$ref: '#/components/schemas/CaseAct'}
        text: {type: string, minLength: 3, maxLength: 4000}
        reply: {$ref: '#/components/schemas/CaseReply'}
        due: {type: string, format: date-time}
        in_error: {type: boolean, description: 'Takes back `notified`, `harmless` or `answered`, so that the deadline runs again.'}
    SubjectSearch:
      type: object
      additionalProperties: false
      properties:
        photos: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/PhotoInput'}}
    CaseStep:
      type: object
      additionalProperties: false
      required: [act, text, by, at]
      properties:
        by_name: {type: string, description: 'In a list, the login or label of `by`, if it is known.'}
        act: {$ref: '#/components/schemas/CaseAct'}
        text: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
        reply: {$ref: '#/components/schemas/CaseReply'}
        due: {type: string, format: date-time}
        entries: {type: array, description: 'What a search found.', items: {type: string}}
        in_error: {type: boolean, description: 'It takes back the earlier steps of this act.'}
    Case:
      type: object
      additionalProperties: false
      required: [id, kind, title, known_at, due, late, open, steps]
      properties:
        id: {type: string}
        kind: {type: string, enum: [incident, access, rectification]}
        title: {type: string}
        known_at: {type: string, format: date-time, description: 'When the clock began.'}
        due: {type: string, format: date-time}
        met_at: {type: string, format: date-time, description: 'When the deadline was met; absent while the clock runs.'}
        closed_at: {type: string, format: date-time}
        late: {type: boolean}
        open: {type: boolean}
        watch: {type: string, description: 'What a node noticed by itself.'}
        claimant: {$ref: '#/components/schemas/Claimant'}
        steps: {type: array, items: {$ref: '#/components/schemas/CaseStep'}}
        edge_post: {type: string, description: 'The edge post that has reported the incident.'}
    CaseList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Case'}}
    CaseWritten:
      type: object
      additionalProperties: false
      required: [id, index, replayed]
      properties:
        id: {type: string}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
    ListExport:
      description: What to export. The filters are those of `GET /v1/entries`.
      type: object
      additionalProperties: false
      required: [format, reason]
      properties:
        format: {type: string, description: '`ftm` is FollowTheMoney.', enum: [jsonl, csv, xlsx, ftm]}
        reason: {type: string, minLength: 1, maxLength: 300, description: 'It is audited and shown to the other administrators.'}
        photos: {type: boolean}
        review_sheet: {type: string, pattern: '^(fr|en|pt)$', description: 'Writes the review sheet in that language, as xlsx or csv.'}
        clerk_sheet:
          description: Writes xlsx or csv for a person, with one value a cell and the words of that language.
          type: string
          pattern: '^(fr|en|pt)$'
        encrypt_to:
          description: The public age keys (X25519) of those who may read the file.
          type: array
          maxItems: 20
          items: {type: string, maxLength: 200}
        status: {$ref: '#/components/schemas/EntryStatus'}
        category: {$ref: '#/components/schemas/Category'}
        case: {$ref: '#/components/schemas/CaseFilter'}
        batch: {$ref: '#/components/schemas/BatchId'}
        source: {type: string, enum: [un, ftm, nist]}
        indistinct: {type: boolean}
        displaced: {type: boolean}
        ending_within: {type: integer, minimum: 0, maximum: 3660}
        review_within: {type: integer, minimum: 0, maximum: 3660}
        entries:
          description: Only these entries.
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/EntryId'}
          x-go-type-skip-optional-pointer: false
    ExportNotice:
      description: An export of the list that was begun.
      type: object
      additionalProperties: false
      required: [at, by, reason, format, entries, photos, encrypted]
      properties:
        at: {type: string, format: date-time}
        by: {type: string, description: 'The name of the account or API key.'}
        authority: {type: string, description: 'Its service; absent for the one that runs the cluster.'}
        reason: {type: string}
        format: {type: string}
        entries: {type: integer}
        photos: {type: boolean}
        encrypted: {type: boolean}
    TheftReport:
      type: object
      additionalProperties: false
      required: [machine]
      properties:
        machine: {type: string, minLength: 1, maxLength: 128, description: 'The name of a node or post, the id of a node, or that of an earlier report''s incident.'}
        since: {type: string, format: date-time, description: 'When it was last in the right hands. What it sent later is marked.'}
        removed: {type: boolean, description: 'It is a node that is no member any more, as after a recovery or restore.'}
        posts: {type: array, x-go-type-skip-optional-pointer: false, maxItems: 64, description: 'Further posts whose keys the thief may have.', items: {type: string, minLength: 1, maxLength: 200}}
    Theft:
      type: object
      additionalProperties: false
      required: [incident, machine, done, tasks]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        incident: {type: string}
        machine: {type: string}
        since: {type: string, format: date-time}
        done: {type: array, description: 'Of `removal`, `credentials`, `country_keys`, `cluster_key` and `authority`.', items: {type: string}}
        revoked_keys: {type: array, items: {type: string}}
        posts: {type: array, description: 'The posts that the machine served, whose keys are revoked.', items: {type: string}}
        disabled_accounts: {type: array, description: 'Logins of administrators who were made since then.', items: {type: string}}
        changes: {type: array, description: 'Only in the answer to a report: what anybody changed in the list while the thief of a node could.', items: {$ref: '#/components/schemas/TheftChange'}}
        tasks: {type: array, items: {$ref: '#/components/schemas/TheftTask'}}
    TheftChange:
      type: object
      additionalProperties: false
      required: [record, op, at]
      properties:
        record: {type: string, description: 'The id of an entry or a reported document.'}
        op: {type: string, description: 'As in the history of an entry, or `erase`.'}
        by: {type: string, description: 'A login, or the id of an API key. It is not kept for reported documents.'}
        at: {type: string, format: date-time}
    RestoreConfirmation:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        post: {type: string, minLength: 1, maxLength: 64}
        access: {type: boolean, description: 'Confirm the accounts and API keys alone. Not with `post` or `clearances`.'}
        clearances: {type: boolean, description: 'Confirm the restored clearances that no edge post disputes. Not with `post`.'}
        reason: {type: string, minLength: 1, maxLength: 200}
    TheftTask:
      description: Something that a person must still do.
      type: object
      additionalProperties: false
      required: [code, detail]
      properties:
        code: {type: string}
        subject: {type: string, description: 'Whom or what it concerns.'}
        detail: {type: string}
    RunningCase:
      description: An incident whose clock runs.
      type: object
      additionalProperties: false
      required: [id, title, due, late]
      properties:
        id: {type: string}
        title: {type: string}
        due: {type: string, format: date-time}
        late: {type: boolean}
    Disclosure:
      type: object
      additionalProperties: false
      required: [recipient, reason]
      properties:
        recipient: {type: string, minLength: 3, maxLength: 200, description: 'Who gets it: the office, not a person.'}
        reason: {type: string, minLength: 10, maxLength: 300}
        unconfirmed: {type: boolean, description: 'Give the file although nobody has confirmed that it was the listed person: a court looks into a mistake.'}
    ClearanceWithdrawal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 10, maxLength: 300}
    ClearanceWritten:
      type: object
      additionalProperties: false
      required: [id, index, replayed]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
        kept: {type: boolean, description: 'The measure holds on this node, which sends it on later; `index` is then 0.'}
    Clearance:
      description: The traveller is remembered as another person.
      type: object
      additionalProperties: false
      required: [at, until, by, reason, misused_identity, documents]
      properties:
        at: {type: string, format: date-time}
        until: {type: string, format: date-time}
        by: {type: string, description: 'The account that decided.'}
        reason: {type: string}
        misused_identity: {type: boolean}
        documents: {type: integer, description: 'How many documents are known, as hashes.'}
        unconfirmed: {$ref: '#/components/schemas/UnconfirmedClearance'}
        barred: {type: boolean, description: 'It has no effect, because the entry lists one of its documents.'}
    Cleared:
      description: |
        The traveller, by a document that was shown, was found to be another person before. In a lead or a
        manifest's traveller it says that an entry was left out for that reason, and `advice` is one line.
      type: object
      additionalProperties: false
      required: [at, until, misused_identity, advice]
      properties:
        at: {type: string, format: date-time}
        until: {type: string, format: date-time}
        misused_identity: {type: boolean}
        unconfirmed: {$ref: '#/components/schemas/UnconfirmedClearance'}
        in_doubt: {type: boolean, description: 'The traveller has the listed face all the same. An officer can only refer him.'}
        advice: {$ref: '#/components/schemas/Advice'}
    UnconfirmedClearance:
      type: boolean
      description: A restore has brought the clearance back, and may have lost its revocation. It hides no lead until it is confirmed.
    HitReport:
      type: object
      additionalProperties: false
      required: [id, direction, partner, entry_id, verdict, at, officer, created_at, due, late]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        direction: {type: string, enum: [received, sent]}
        partner: {$ref: '#/components/schemas/Country'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        post: {type: string}
        at: {type: string, format: date-time, description: 'The time of its last verdict, measure or clearance.'}
        officer: {type: string, description: 'Who gave its last verdict, measure or clearance: a pseudonym, the same for one officer and one partner.'}
        created_at: {type: string, format: date-time, description: 'When the report was written, or arrived.'}
        due: {type: string, format: date-time, description: 'When the owner should have acknowledged it.'}
        late: {type: boolean}
        answered_at: {type: string, format: date-time}
        answered_by: {type: string, description: 'The account, or the partner''s pseudonym of it.'}
        measure: {$ref: '#/components/schemas/Measure'}
        cleared_until: {type: string, format: date-time, description: 'The traveller has a clearance in the reporting country until then.'}
        escaped: {type: boolean, description: 'The measure reads `released`, but the person has escaped.'}
        ticket: {type: string}
        action: {$ref: '#/components/schemas/Action'}
        in_favour: *inFavour
        other_findings:
          type: array
          x-go-type-skip-optional-pointer: false
          description: What else the report says of the comparison, such as that the name agrees.
          items: {$ref: '#/components/schemas/Advice'}
        stopped_at: {type: string, format: date-time}
        calls_owner: {type: boolean, description: 'The post waits for the owner''s word.'}
        had_custody: {type: boolean, description: 'An arrest was made at some time.'}
        did_not_come: {type: boolean, description: 'Nobody has seen the passenger.'}
        on_document: {type: boolean, description: '`entry_id` is that of a reported document.'}
        object: {$ref: '#/components/schemas/ObjectKind'}
        warnings: {type: array, description: 'The marks that the report carries.', items: {$ref: '#/components/schemas/StopWarning'}}
    HitReportList:
      type: object
      additionalProperties: false
      required: [items, truncated]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/HitReport'}}
        truncated: {type: boolean, description: 'There are more than `limit`.'}
    ManifestRequest:
      type: object
      additionalProperties: false
      required: [file, purpose, reason]
      properties:
        file: {type: string, format: byte, description: 'The file as the carrier sent it.'}
        purpose: {$ref: '#/components/schemas/Purpose'}
        reason: {type: string, description: 'Why these travellers are searched now; kept in the audit log.', minLength: 3, maxLength: 500, pattern: '\S'}
        limit: {type: integer, minimum: 1, maximum: 50, description: 'The most candidates for one traveller. The default is 10.'}
        explain: {type: boolean, description: 'Ask for the token pairings of name comparisons.'}
        min_index: {type: integer, format: int64, minimum: 0, description: 'Wait until the node has applied this index.'}
        date_order: {type: string, enum: [dmy, mdy], description: 'For a table: whether 01/02/1990 has the day or the month first.'}
        stream: {type: boolean, description: 'Answer in parts, as an event stream.'}
    ManifestResult:
      type: object
      additionalProperties: false
      required: [id, format, persons, notice, warnings, stamp, travellers]
      properties:
        id: {type: string, description: 'The `subject` of the audit events of its searches.'}
        format: {type: string, enum: [paxlst, table]}
        transport: {type: array, description: 'The flights, vessels or vehicles that a PAXLST message names.', items: {type: string}}
        persons: {type: integer, description: 'How many travellers the file holds.'}
        notice: {type: string}
        columns: {type: array, description: 'How the columns of a table were read.', items: {$ref: '#/components/schemas/ManifestColumn'}}
        warnings: {type: array, description: 'About the file as a whole.', items: {$ref: '#/components/schemas/ManifestWarning'}}
        stamp: {$ref: '#/components/schemas/Stamp'}
        travellers: {type: array, items: {$ref: '#/components/schemas/ManifestTraveller'}}
    ManifestColumn:
      type: object
      additionalProperties: false
      required: [header]
      properties:
        header: {type: string}
        field: {type: string, description: 'What the column was read as. Absent: it was not used.'}
    ManifestWarning:
      type: object
      additionalProperties: false
      required: [code, advice]
      properties:
        code: {type: string, description: 'Such as `unreadable_value`, `person_count`, `cut_short`, or `column_unread`: a part of the name, the birth or a document number seems to stand in a column that was not read. Of a traveller whose search failed: the code of the problem.'}
        field: {type: string, description: 'The value that it is about, such as `birth`.'}
        line: {type: integer, description: 'The line of the file, from 1.'}
        advice: {$ref: '#/components/schemas/Advice'}
    ManifestPerson:
      description: What was read of a traveller, and searched.
      type: object
      additionalProperties: false
      properties:
        role: {type: string, enum: [passenger, crew], description: 'Absent when the file does not say.'}
        name: {type: string}
        surname: {type: string}
        given: {type: string}
        birth: {$ref: '#/components/schemas/ProbeBirth'}
        sex: {$ref: '#/components/schemas/Sex'}
        nationality: {$ref: '#/components/schemas/Country'}
        documents: {type: array, items: {$ref: '#/components/schemas/ProbeDocument'}}
    ManifestTraveller:
      description: One traveller and their lead, whose fields are those of `Lead`.
      type: object
      additionalProperties: false
      required: [position, line, person, outcome, candidates, warnings]
      properties:
        position: {type: integer, description: 'The place among the travellers of the file, from 1.'}
        line: {type: integer, description: 'The line or row of the file where the traveller begins, from 1. A PAXLST message may be one line.'}
        sheet: {type: string, description: 'The sheet that `line` counts in, when a workbook has travellers on several.'}
        person: {$ref: '#/components/schemas/ManifestPerson'}
        outcome: {type: string, enum: [none, refer, need_more, not_screened]}
        query_id: {type: string, description: 'Of every traveller who was searched, also of one who is `not_screened` because only a part was read.'}
        candidates: {type: array, items: {$ref: '#/components/schemas/Candidate'}}
        truncated: {type: boolean}
        documents: {type: array, items: {$ref: '#/components/schemas/DocumentFinding'}}
        cues: {type: array, items: {$ref: '#/components/schemas/Cue'}}
        ask_for: {type: array, items: {$ref: '#/components/schemas/Settle'}}
        cleared: {$ref: '#/components/schemas/Cleared'}
        receipt: {type: string}
        open_referrals: {type: array, items: {$ref: '#/components/schemas/OpenReferral'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ManifestWarning'}}
    ThumbnailRequest:
      type: object
      additionalProperties: false
      required: [entries]
      properties:
        entries: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/EntryId'}}
    ThumbnailList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Thumbnail'}}
    Thumbnail:
      type: object
      additionalProperties: false
      required: [entry_id, image]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        image: {type: string, format: byte, description: 'JPEG.'}
    Today:
      type: object
      additionalProperties: false
      required: [since, counted_at, all, posts, missing]
      properties:
        overdue: {type: array, description: 'The tickets of travellers who are at a post for too long.', items: {type: string}}
        partner_tasks: {type: array, items: {$ref: '#/components/schemas/PartnerTask'}}
        edge_posts: {$ref: '#/components/schemas/PostSummary'}
        posts_to_call: {type: array, description: 'For those who may change the list: as `listPostsToCall`.', items: {$ref: '#/components/schemas/PostToCall'}}
        tasks: {$ref: '#/components/schemas/StopList'}
        since: {type: string, format: date-time, description: 'The start of the first hour.'}
        counted_at: {type: string, format: date-time}
        all: {$ref: '#/components/schemas/PostActivity'}
        posts: {type: array, description: 'The posts where anything was counted, and the edge posts.', items: {$ref: '#/components/schemas/PostActivity'}}
        missing: {type: array, items: {$ref: '#/components/schemas/MissingActivity'}}
        specimens: {type: integer, description: 'Candidates of exercises, which count as neither referrals nor hits.'}
    PostActivity:
      type: object
      additionalProperties: false
      required: [searches_complete, verdicts_complete, total, hours]
      properties:
        post: {type: string, description: 'Absent for the sum of all posts, and for searches without a post.'}
        searches_complete: {type: boolean, description: 'If false, searches and leads are lower bounds.'}
        verdicts_complete: {type: boolean, description: 'If false, referrals and hits are lower bounds.'}
        total: {$ref: '#/components/schemas/ActivityCounts'}
        hours: {type: array, description: 'The 24 hours from `since` on.', items: {$ref: '#/components/schemas/ActivityCounts'}}
    ActivityCounts:
      description: A count that is absent is unknown. 0 always means that there was none.
      type: object
      additionalProperties: false
      properties:
        searches: {type: integer, format: int64, x-go-type-skip-optional-pointer: false, description: 'Probes answered.'}
        leads: {type: integer, format: int64, x-go-type-skip-optional-pointer: false, description: 'Searches that showed a candidate.'}
        referrals:
          type: integer
          format: int64
          x-go-type-skip-optional-pointer: false
          description: Travellers whom the account that searched passed on or confirmed; not those whom it dismissed or skipped.
        hits: {type: integer, format: int64, x-go-type-skip-optional-pointer: false, description: 'Travellers who stand confirmed.'}
    MissingActivity:
      type: object
      additionalProperties: false
      required: [name, reason, searches, verdicts]
      properties:
        name: {type: string, description: 'A node or an edge post; the id of a node that was removed.'}
        reason:
          type: string
          enum: [unreachable, older_release, log_incomplete, removed, edge_post, cut_off, kept_at_home]
          description: |
            `edge_post`: every edge post is listed, and lacks nothing if `searches` and `verdicts` are false. `cut_off`: the answering node has no leader.
            `kept_at_home`: the answering node is an edge post, which counts only its own searches.
        searches: {type: boolean, description: 'Searches and leads may be missing.'}
        verdicts: {type: boolean, description: 'Referrals and hits may be missing; for an edge post, because it has not called this node for five minutes.'}
        heard_at: {type: string, format: date-time, description: 'When an edge post last called this node since the node started.'}
    Statistics:
      type: object
      additionalProperties: false
      required: [rounded_to, complete, rows, nodes]
      properties:
        rounded_to: {type: integer}
        complete: {type: boolean, description: 'No node is missing.'}
        rows: {type: array, items: {$ref: '#/components/schemas/StatisticsRow'}}
        by_service:
          description: The same rows, each split by the service that searched.
          type: array
          items: {$ref: '#/components/schemas/StatisticsRow'}
        nodes: {type: array, items: {$ref: '#/components/schemas/CountedNode'}}
    StatisticsRow:
      type: object
      additionalProperties: false
      required: [period, all_posts, running, searches, leads, possible, confirmed, not_same_person, inconclusive]
      properties:
        period: {type: string, description: 'Of the searches: a month such as 2026-11, or a year.'}
        post: {type: string, description: 'Absent for nodes without one, and in sums.'}
        all_posts: {type: boolean, description: 'The sum over all posts.'}
        service: {type: string, description: 'Only in `by_service`. Absent for what was counted without its service, as up to 1.5.0.'}
        running: {type: boolean, description: 'The period is not over. Do not publish it: two looks tell what happened between them.'}
        searches: {type: integer, format: int64}
        leads: {type: integer, format: int64, description: 'Searches whose answer showed a candidate. Discreet leads are counted nowhere.'}
        possible: {type: integer, format: int64, description: 'Travellers with an undecided lead and no hit. Each counts once.'}
        confirmed: {type: integer, format: int64}
        not_same_person: {type: integer, format: int64}
        inconclusive: {type: integer, format: int64}
        half_within_s: {type: integer, description: 'Within so many seconds of the search half of them were decided on.'}
        nine_tenths_within_s: {type: integer}
        specimens: {type: integer, format: int64, description: 'Travellers of exercises. The other counts of travellers leave them out.'}
        travellers: {$ref: '#/components/schemas/TravellerCounts'}
        travellers_unknown: {type: boolean, description: 'The period began over a year ago, so some of its records are deleted.'}
    CountedNode:
      type: object
      additionalProperties: false
      required: [id, name, complete]
      properties:
        id: {type: string}
        name: {type: string}
        complete: {type: boolean, description: 'All that it has answered is counted.'}
        edge_post: {type: boolean, description: 'It follows the feed: its searches are counted as its audit log arrives, about a minute later.'}
        counted_until: {type: string, format: date-time, description: 'If not; absent when nothing of it is.'}
    AdjudicationList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Adjudication'}}
        next: {type: string, description: 'Where to go on; absent at the end.'}
        losses: {$ref: '#/components/schemas/Losses'}
        total: {$ref: '#/components/schemas/Total'}
    Losses:
      description: |
        What a damaged file may have cost this node. Each loss has an incident, and is listed for seven days or until this cluster
        closes that. `/v1/cluster` lists all; elsewhere the second line gets those that it must make up for.
      type: array
      items: {$ref: '#/components/schemas/Loss'}
    Loss:
      type: object
      additionalProperties: false
      required: [kind, place, notice]
      properties:
        kind:
          type: string
          description: '`audit_events`, `audit_copy`, `findings` (verdicts and measures), `last_changes`, `records`,
            `provisional_entry`, `traveller` or `evidence`.'
        place: {type: string, description: 'The file or the events.'}
        notice: {$ref: '#/components/schemas/Advice'}
    ReportStatus: {type: string, description: 'Why the document is not to be accepted as it stands.', enum: [lost, stolen, stolen_blank, revoked, forged_series]}
    ReportInput:
      description: A document, or with `number_to` a run of documents. Nothing here names a person.
      type: object
      additionalProperties: false
      required: [type, number, issuer, status, reported, reference, keep_until]
      properties:
        type: {$ref: '#/components/schemas/DocumentType'}
        number: {type: string, minLength: 1, maxLength: 40}
        number_to: {type: string, minLength: 1, maxLength: 40, description: 'The last number of a run.'}
        issuer: {$ref: '#/components/schemas/Country'}
        status: {$ref: '#/components/schemas/ReportStatus'}
        reported: {$ref: '#/components/schemas/PartialDate'}
        expiry: {$ref: '#/components/schemas/PartialDate'}
        reference: {type: string, minLength: 1, maxLength: 200, description: 'Of the report, such as a police file. Not a name.'}
        keep_until: {type: string, format: date-time, description: 'The report counts no more from then on, on every node.'}
        releasable_to: {type: array, maxItems: 60, x-omitempty: false, x-omitzero: true, description: 'The countries that the sharing policy may pass the report on to. The field hides nothing from this cluster''s own users.', items: {$ref: '#/components/schemas/Country'}}
        specimen: {type: boolean}
    Report:
      type: object
      additionalProperties: false
      required: [id, origin, revision, counts, type, number, issuer, status, reported, reference, keep_until, specimen, withdrawn, created_at, updated_at]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        revision: {type: integer, format: int64}
        counts: {type: boolean, description: 'It is neither withdrawn nor past its end.'}
        type: {$ref: '#/components/schemas/DocumentType'}
        number: {type: string}
        number_to: {type: string}
        issuer: {$ref: '#/components/schemas/Country'}
        status: {$ref: '#/components/schemas/ReportStatus'}
        reported: {$ref: '#/components/schemas/PartialDate'}
        expiry: {$ref: '#/components/schemas/PartialDate'}
        reference: {type: string}
        keep_until: {type: string, format: date-time}
        releasable_to: {type: array, description: 'The countries that the sharing policy may pass the report on to. The field hides nothing from this cluster''s own users.', items: {$ref: '#/components/schemas/Country'}}
        specimen: {type: boolean}
        withdrawn: {type: boolean}
        withdrawn_reason: {type: string}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
    ReportList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Report'}}
        next: {type: string, description: 'Pass as `cursor`; absent on the last page.'}
        total: {$ref: '#/components/schemas/Total'}
    ReportWritten:
      type: object
      additionalProperties: false
      required: [id, revision, index, replayed]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        index: {type: integer, format: int64, description: 'Pass as `min_index` to read this write.'}
        replayed: {type: boolean}
        warnings: {type: array, x-go-type-skip-optional-pointer: false, items: {$ref: '#/components/schemas/Warning'}}
    ReportImportRequest:
      type: object
      additionalProperties: false
      required: [lines]
      properties:
        label: {type: string, maxLength: 200}
        lines: {type: array, minItems: 1, maxItems: 500, items: {$ref: '#/components/schemas/ReportImportLine'}}
    ReportImportLine:
      type: object
      additionalProperties: false
      required: [line, report]
      properties:
        line: {type: integer, minimum: 1, description: 'The line of the source file.'}
        id: {$ref: '#/components/schemas/EntryId'}
        report: {$ref: '#/components/schemas/ReportInput'}
        fields: {$ref: '#/components/schemas/ReportFields'}
    ReportFields:
      description: |
        The fields of `report` that the register itself states. The others only complete a new report. By default these are all,
        except an `expiry` or `releasable_to` that is left out. The document's type, issuer and numbers always count.
      type: array
      maxItems: 16
      items: {type: string, pattern: '^(type|number|number_to|issuer|status|reported|expiry|reference|keep_until|releasable_to|specimen)$'}
    ObjectKind: {type: string, enum: [boat, vehicle, phone]}
    LinkedObject:
      description: A boat, vehicle or phone. It is never evidence of who somebody is.
      type: object
      additionalProperties: false
      required: [kind, value]
      properties:
        kind: {$ref: '#/components/schemas/ObjectKind'}
        value: {type: string, minLength: 1, maxLength: 80, description: 'A boat''s name or registration, a number plate, or a phone number.'}
    ObjectFinding:
      description: |
        An object of the probe is linked to a listed person. That identifies nobody, so the finding
        has no action and takes no verdict, but its `receipt` lets the reader note a sighting. `object` is written as in the entry, or as in the probe
        if the reader's service may not see the entry's objects.
      type: object
      additionalProperties: false
      required: [object, entry_id, origin, category, names, births, specimen, notice]
      properties:
        object: {$ref: '#/components/schemas/LinkedObject'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        category: {$ref: '#/components/schemas/Category'}
        names: {type: array, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/SafetyWarning'}}
        caveats: {type: array, items: {type: string}}
        contact: {type: string}
        specimen: {type: boolean}
        limited: {$ref: '#/components/schemas/Limited'}
        notice: {$ref: '#/components/schemas/Advice'}
        may_have_expired: {$ref: '#/components/schemas/MayHaveExpired'}
        receipt: {type: string, description: 'Lets the account that searched note the sighting.'}
    DocumentFinding:
      description: |
        One of the probe's documents, or one with a number like it, is reported. This is
        evidence on the document, never on its bearer, who may be its victim; no
        candidate's odds depend on it. `notice` says so in plain words.
      type: object
      additionalProperties: false
      required: [document, kind, report_id, status, type, number, issuer, reported, reference, other_type, issuer_unknown, specimen, notice]
      properties:
        document: {type: integer, description: 'Which document of the probe, from 0; that of MRZ lines comes after those given apart.'}
        kind: {type: string, description: '`same` number; `in_range` of a reported run; `confusable` or `near` numbers call for reading again.', enum: [same, in_range, confusable, near]}
        report_id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        status: {$ref: '#/components/schemas/ReportStatus'}
        type: {$ref: '#/components/schemas/DocumentType'}
        number: {type: string, description: 'As reported.'}
        number_to: {type: string}
        issuer: {$ref: '#/components/schemas/Country'}
        reported: {$ref: '#/components/schemas/PartialDate'}
        reference: {type: string, description: 'Empty where another service keeps it to itself.'}
        other_type: {type: boolean, description: 'The report is about another type of document.'}
        issuer_unknown: {type: boolean, description: 'The probe does not say who issued the document.'}
        specimen: {type: boolean}
        notice: {$ref: '#/components/schemas/Advice'}
        may_have_expired: {$ref: '#/components/schemas/MayHaveExpired'}
    Cue:
      type: object
      additionalProperties: false
      required: [code, reason]
      properties:
        code:
          type: string
          description: |
            `document_photo_unlike`: the document's photo does not look like the
            person present. `document_photo_resembles_listed`: it matches a
            listed person whom the person present does not match; mostly by chance,
            else borrowed, or made of two faces. `photos_identical`: two photos are one picture.
            `face_search_off`: no face was compared. `face_not_compared`: a photo shows no usable face,
            and the papers were searched without it. `minor_cut_off`: a candidate is a
            minor, whom only the second line is shown while there is a link.
            `fetch_supervisor`: the traveller is referred for an entry that the officer is not shown; the second line has its record.
            `list_incomplete`: the node has not yet got its whole list.
            `name_listed_but_common`: the exact name is listed, and is too common to raise a lead; never for officers.
            `document_expired`: a document of the probe is past its date of expiry.
            `photo_eyes_covered`, `photo_mouth_covered`, `photo_too_dark`, `photo_backlit`, `photo_blurred`,
            `photo_stretched`, `photo_bystander` and, for any other cause, `photo_poor`: the photo was searched, but rules nobody out and answers no
            question. These have `advice` on taking a better one.
        reason: {type: string, description: 'The same in French, for the officer.'}
        advice: {$ref: '#/components/schemas/Advice'}
        score: {type: number, format: double, description: 'The comparison score that it rests on. Not for the first line.'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        document_only: {type: boolean, description: 'With `face_not_compared`: that face is the document''s, and another was compared.'}
    ReplayRequest:
      description: At least one of `photos` and `templates`, and at most one of `min_score` and `fmr`.
      type: object
      additionalProperties: false
      required: [as_of_index, purpose, reason]
      properties:
        photos: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/PhotoInput'}}
        templates: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/TemplateInput'}}
        as_of_index: {type: integer, format: int64, minimum: 1, description: 'The `index` of the audit event of the search.'}
        max_candidates: {type: integer, minimum: 1, maximum: 200, description: 'The default is 20.'}
        min_score: {type: number, format: double, minimum: -1, maximum: 1, description: 'The lowest face score to list: the `threshold` of the audit event. Without `second_min_score`, scores of a second encoder have the threshold of the same false match rate.'}
        second_min_score: {type: number, format: double, minimum: -1, maximum: 1, description: 'The same for scores of a second encoder: the `second_threshold` of the audit event. It goes with `min_score`, on a node that has a second encoder.'}
        fmr: {type: number, format: double, minimum: 0.000000000001, maximum: 0.5, description: 'The false match rate per comparison to take the threshold from.'}
        calibration: {$ref: '#/components/schemas/CalibrationVersion'}
        purpose: {$ref: '#/components/schemas/Purpose'}
        reason: {type: string, description: 'Why the search is looked at again; kept in the audit log.', minLength: 3, maxLength: 500, pattern: '\S'}
    Replay:
      type: object
      additionalProperties: false
      required: [query_id, notice, as_of_index, oldest_index, candidates, threshold, threshold_source, gallery_size, calibration, cohort, stamp, models, stages, faces, truncated]
      properties:
        query_id: {type: string, description: 'Ties the answer to its audit event.'}
        notice: {type: string}
        as_of_index: {type: integer, format: int64}
        oldest_index: {type: integer, format: int64, description: 'The first index that this node can answer for.'}
        candidates: {type: array, description: 'By falling likelihood ratio, then by falling score.', items: {$ref: '#/components/schemas/ReplayCandidate'}}
        threshold: {type: number, format: double, description: 'The lowest score listed.'}
        threshold_source: {type: string, description: 'The field that set the threshold, or the present operating point.', enum: [min_score, fmr, operating_point]}
        fmr: {type: number, format: double, description: 'The false match rate of the threshold; absent when the threshold was given.'}
        target_fpir: {type: number, format: double, description: 'Only with the present operating point.'}
        low_quality_threshold: {type: number, format: double, description: 'For references of low quality alone; only with the present operating point.'}
        gallery_size: {type: integer, description: 'Templates that can be found now; in a past gallery, that could be found when it was replaced.'}
        calibration: {type: string, description: 'The calibration that was searched in.'}
        cohort: {type: string, description: 'On whom the calibration was measured.'}
        second_operating_point: {$ref: '#/components/schemas/SecondPoint'}
        stamp: {$ref: '#/components/schemas/Stamp'}
        models: {$ref: '#/components/schemas/StringMap'}
        stages: {type: array, items: {$ref: '#/components/schemas/Stage'}}
        faces: {type: array, items: {$ref: '#/components/schemas/ProbeFace'}}
        frames: {type: integer, description: 'How many of the faces were searched as their mean; absent when each was searched alone.'}
        truncated: {type: boolean, description: 'More entries reached the threshold than `max_candidates`.'}
        name_families: {$ref: '#/components/schemas/FamilyDrift'}
    FamilyDrift:
      description: |
        How the table of spelling families stands to that of the earlier list. Faces
        alone are replayed: names searched again now go by the table of now. The
        audit event of the search names rules and table under `models.names`.
      type: object
      additionalProperties: false
      required: [as_of, now, differs, notice]
      properties:
        as_of: {type: integer, format: int64, description: 'The changes that had been accepted at the index asked for.'}
        now: {type: integer, format: int64, description: 'Those accepted by now.'}
        differs: {type: boolean}
        notice: {$ref: '#/components/schemas/Advice'}
    ReplayCandidate:
      type: object
      additionalProperties: false
      required: [rank, entry_id, face_id, score, llr, status]
      properties:
        rank: {type: integer}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        face_id: {type: string, description: 'The nearest of the entry''s faces at the time; of a mean of several, the first.'}
        other_face_ids: {type: array, description: 'The faces whose mean with it was compared.', items: {type: string}}
        score: {type: number, format: double, description: 'The comparison score, -1 to 1, with all its bits.'}
        llr: {type: number, format: double, description: 'Its log10 likelihood ratio, by the calibration of `encoder`.'}
        encoder: {type: string, description: 'The encoder whose score it is; absent where the node has only one.'}
        status: {type: string, description: 'The entry''s status now; `unknown` when the list does not hold it any more.', enum: [draft, active, suspended, withdrawn, expired, unknown]}
    StringMap: {type: object, additionalProperties: {type: string}}
    ReferralRule:
      description: Why a traveller is referred on an entry. Absent if he is not, and in records from before feature level 14.
      type: object
      additionalProperties: false
      required: [code, text]
      properties:
        code:
          type: string
          description: |
            `same_document`, `name_and_birth`, `face`, `alert_override`, `all_evidence` or `other_warrant`. For an unsettled namesake,
            `other_surname`, `exact_name` or `unanswered`. Only `all_evidence` goes by the lead's threshold.
        text: {$ref: '#/components/schemas/Advice'}
    Candidate:
      type: object
      additionalProperties: false
      required: [rank, entry_id, revision, status, category, action, specimen, names, births, faces, evidence, adjustments, band, carried_by, contradicted_by, would_settle, threshold]
      properties:
        rank: {type: integer}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        provisional: {type: boolean, description: 'True for an entry that matches on this node alone and that nobody else has seen yet. Absent otherwise.'}
        origin:
          description: |
            The owner. An entry of another country is a read-only copy without what its
            owner keeps to itself, as old as `partners` of the stamp says.
          allOf: [{$ref: '#/components/schemas/Origin'}]
        revision: {type: integer, format: int64}
        status: {$ref: '#/components/schemas/EntryStatus'}
        category:
          x-go-type: Category
          anyOf: [{$ref: '#/components/schemas/Category'}, {type: string, enum: [withheld]}]
        action:
          x-go-type: Action
          anyOf: [{$ref: '#/components/schemas/Action'}, {type: string, enum: [withheld]}]
        caveats: {type: array, items: {type: string}}
        specimen: {type: boolean, description: 'Demonstration data.'}
        names: {type: array, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        faces: {type: array, description: 'The ids of the entry''s faces.', items: {type: string}}
        evidence: {type: array, items: {$ref: '#/components/schemas/Evidence'}}
        prior: {type: number, format: double, description: 'The log10 odds before any evidence: the configured base rate, spread over the list. Not for the first line.'}
        adjustments: {type: array, description: 'What corrects the sum because lines depend on one another.', items: {$ref: '#/components/schemas/Adjustment'}}
        log_odds: {type: number, format: double, description: 'The posterior log10 odds: `prior`, the `llr` of each line of `evidence` and of each of `adjustments`, added up. Not for the first line.'}
        band: {$ref: '#/components/schemas/CandidateBand'}
        rule: {$ref: '#/components/schemas/ReferralRule'}
        carried_by: {type: array, description: 'The kinds of evidence that support the candidate, the strongest first.', items: {$ref: '#/components/schemas/EvidenceKind'}}
        contradicted_by: {type: array, description: 'The kinds of evidence that speak against the candidate, the strongest first.', items: {$ref: '#/components/schemas/EvidenceKind'}}
        would_settle: {type: array, description: 'What is not known and would tell whether the candidate is the traveller, the most telling first.', items: {$ref: '#/components/schemas/Settle'}}
        cleared: {$ref: '#/components/schemas/Cleared'}
        links: {$ref: '#/components/schemas/Links'}
        person: {$ref: '#/components/schemas/PersonEvidence'}
        limited: {$ref: '#/components/schemas/Limited'}
        parents: {$ref: '#/components/schemas/Parents'}
        warnings: {type: array, maxItems: 3, description: 'What the officer must know before approaching the person.', items: {$ref: '#/components/schemas/SafetyWarning'}}
        contact: {type: string, maxLength: 200, description: 'Whom to call about a lead: a service and its number.'}
        marks: {type: string, description: 'Scars, tattoos and other distinguishing marks. People compare them; no search weighs them.'}
        threshold: {type: string, enum: [above, below], description: 'Where the candidate stands to the lead''s `decision`. `below` occurs
          only with `need_more`, `not_checked` or `unsettled`, and in the wide list of `second_line_check` and `investigation`.'}
        may_have_expired: {$ref: '#/components/schemas/MayHaveExpired'}
        arrest: {$ref: '#/components/schemas/Arrest'}
        restored:
          description: The centre has gone back to an earlier state, so the alert may have been ended or refused. Show this advice.
          allOf: [{$ref: '#/components/schemas/Advice'}]
        unsettled:
          type: boolean
          description: |
            A namesake below the threshold, referred because the traveller could not answer, or because he has the exact name and
            the entry offers nothing else to compare. He is not a suspect. Officers get only its id and
            revision: the lists are empty, and `category` and `action` read `withheld`. Their only verdict is `possible`.
    Limited:
      description: |
        There when the entry belongs to another service of the country, and the sharing policy
        shows the reader's service a part of it. `notice` says whom to call. A search compares
        whole entries all the same: evidence may rest on what is not shown.
      type: object
      additionalProperties: false
      required: [groups, notice]
      properties:
        groups: {type: array, description: 'What is shown.', items: {$ref: '#/components/schemas/FieldGroup'}}
        notice: {$ref: '#/components/schemas/Advice'}
    StatedField: {type: string, enum: [parents, birth_place]}
    Question:
      type: string
      enum: [name_of_traveller, birth_of_traveller, document_of_traveller, photo_of_traveller, parents_of_traveller,
        birthplace_of_traveller]
    EvidenceKind: {type: string, enum: [face, name, birth, sex, nationality, document, parents, birth_place, object]}
    Adjustment:
      type: object
      additionalProperties: false
      required: [code, reason]
      properties:
        code:
          type: string
          description: |
            `nationality_follows_name`: the name lets one expect the nationality.
            `papers_may_be_borrowed`: name, birth and number come from one
            document, which another person may carry; a face alone goes beyond.
            `papers_may_be_anothers`: they all differ, as they do together when a
            wanted person shows another's papers; they count less against.
        llr: {type: number, format: double, description: 'What is added to the sum of the lines, log10. Not for the first line.'}
        reason: {type: string, description: 'One sentence in French.'}
    Settle:
      type: object
      additionalProperties: false
      required: [code, advice]
      properties:
        code: {$ref: '#/components/schemas/SettleCode'}
        advice: {$ref: '#/components/schemas/Advice'}
    SettleCode:
      type: string
      enum: [photo_of_traveller, better_photo, holder_of_document, document_of_traveller, birth_of_traveller, name_of_traveller, photo_of_listed, birth_of_listed, parents_of_traveller, document_of_listed, birthplace_of_traveller, parents_of_listed]
    Evidence:
      type: object
      additionalProperties: false
      description: |
        The first line gets words: `side`, `code` and `reason`. `score` and `llr`, as the
        other figures of a candidate, are absent from its answers, since whoever collects
        them can work out the face template of a listed person. Elsewhere 0 is left out.
      required: [kind, side, code, reason]
      properties:
        kind: {$ref: '#/components/schemas/EvidenceKind'}
        side: {type: string, enum: [for, undecided, against], description: 'Whether this speaks for one person.'}
        score: {type: number, format: double, description: 'How alike the two are, on the comparator''s own scale: a similarity, no evidence of identity.'}
        llr: {type: number, format: double, description: 'The evidence of identity: the log10 of how much likelier this is between two descriptions of one person than between descriptions of two persons; negative speaks against.'}
        code: {type: string}
        params: {$ref: '#/components/schemas/StringMap'}
        reason: {type: string, description: 'One sentence in French.'}
        pairs: {type: array, items: {$ref: '#/components/schemas/TokenPair'}}
    TokenPair:
      type: object
      additionalProperties: false
      required: [probe, entry, rule, score, frequency, llr]
      properties:
        probe: {type: string}
        entry: {type: string}
        rule: {type: string, description: 'Why the two were taken for one word, or `missing`.'}
        score: {type: number, format: double, description: 'How alike the words are, 0 to 1.'}
        frequency: {type: number, format: double, description: 'The estimated share of names that hold the commoner of the two.'}
        llr: {type: number, format: double, description: 'What the pair is worth by itself, log10.'}
    OperatingPoint:
      type: object
      additionalProperties: false
      required: [target_fpir, gallery_size, fmr, threshold, low_quality_threshold, calibration, cohort]
      properties:
        target_fpir: {type: number, format: double}
        gallery_size: {type: integer, description: 'Enrolled templates compared; the mean of several counts as many as it is made of.'}
        fmr: {type: number, format: double}
        threshold: {type: number, format: double}
        low_quality_threshold: {type: number, format: double, description: 'For references all of whose photos are flagged low_quality_reference; 0 without a face search. Photos of an entry that look alike are compared as one mean: with one good photo among them, `threshold` goes for it.'}
        calibration: {type: string}
        cohort: {type: string, description: 'On whom the calibration was measured.'}
    SecondPoint:
      description: |
        The operating point of the second encoder's scores; absent where the node
        has none. Target, size and false match rate are those of the first one's:
        every enrolled photo is compared by one of the two. Each line of face
        evidence names the encoder and the calibration of its score.
      allOf: [{$ref: '#/components/schemas/OperatingPoint'}]
    ClockDoubt:
      description: |
        A node's clock disagrees with the time that the node goes by; absent otherwise. If `machine` is later, no time
        source supports it, and nothing expires because of it. If `machine` is earlier, entries that are still valid may
        be missing.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      required: [machine, trusted, advice, remedy]
      properties:
        machine: {type: string, format: date-time, description: 'What the machine''s clock shows.'}
        trusted: {type: string, format: date-time, description: 'The time that the node goes by.'}
        advice: {$ref: '#/components/schemas/Advice'}
        remedy: {$ref: '#/components/schemas/Advice'}

    MayHaveExpired:
      description: |
        The entry or report has ended by a clock that is in doubt (`clock_doubt` of the stamp). Take no measure
        before its owner has confirmed that it holds. `entry_now` then has no `action`.
      type: boolean

    ClockConfirmation:
      type: object
      additionalProperties: false
      required: [date]
      properties:
        date: {type: string, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', description: 'Today, in UTC or in the node''s time zone.'}

    Clock:
      type: object
      additionalProperties: false
      required: [node_name, now, entries_ending]
      properties:
        node_name: {type: string}
        now: {type: string, format: date-time, description: 'The time that the node goes by.'}
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        entries_ending: {type: integer, description: 'How many active entries a confirmation ends, or has just ended.'}
        clock_doubt: {$ref: '#/components/schemas/ClockDoubt'}

    Expiry:
      description: |
        A certificate or key that ends within 31 days, or has ended. In that time every answer to the holder of
        an API key has the header `X-Vigie-Key-Expires`. Afterwards the 401 has `advice` that names the end.
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      required: [kind, at, ended, advice]
      properties:
        kind:
          type: string
          description: |
            `authority`, `node_certificate`, `country_certificate`, `partner_certificate`, `provider_authority`,
            `api_certificate` or `api_key`.
        name: {type: string, description: 'The node, the country, or a key''s label for those who manage keys.'}
        at: {type: string, format: date-time}
        ended: {type: boolean}
        advice: {$ref: '#/components/schemas/Advice'}

    Stamp:
      type: object
      additionalProperties: false
      required: [node, applied_index, state_hash, age_ms, connected, entries]
      properties:
        paused: {type: array, description: 'The partners whose lists this country has paused.', items: {type: string}}
        node: {type: string}
        applied_index:
          type: integer
          format: int64
          description: The raft index that the answer includes at least; faces are searched as of it.
        state_hash:
          type: string
          description: |
            The hash of the replicated state at that index. Empty on the lead of a
            search made while a snapshot took the place of the node's list: its
            faces are those of a later index.
        age_ms: {type: integer, format: int64}
        connected: {type: boolean}
        diverged:
          type: boolean
          description: |
            True when the node's state is known to differ from the majority's: an
            entry may be missing or wrong. Ask another node. Absent otherwise.
        incomplete:
          type: boolean
          description: |
            True while the node is still receiving its country's list, and knows that it lacks a part. A search then
            ends in `not_checked` in place of `none`. Absent otherwise.
        entries: {type: integer}
        provisional: {type: integer, description: 'How many entries match on this node alone, taken while it had no quorum; absent without any.'}
        partners:
          type: array
          description: How old this node's copies of partner countries' lists are; absent without any.
          items: {$ref: '#/components/schemas/PartnerAge'}
        clock_doubt: {$ref: '#/components/schemas/ClockDoubt'}
    CourierContents:
      type: object
      additionalProperties: false
      required: [entries, documents, hit_reports, withdrawals, disclosures, photos, left_out, body_version]
      properties:
        entries: {type: integer}
        documents: {type: integer}
        hit_reports: {type: integer, description: 'With acknowledgments.'}
        withdrawals: {type: integer, description: 'Those that the partner has not confirmed.'}
        disclosures: {type: integer}
        photos: {type: integer}
        left_out: {type: integer, description: 'Photos without room or not on this node; below version 6, all photos and disclosures.'}
        body_version: {type: integer}
    PartnerFile:
      type: object
      additionalProperties: false
      required: [file]
      properties:
        file: {type: string, format: byte, description: 'Base64.'}
    PartnerAge:
      type: object
      additionalProperties: false
      required: [origin, age_ms]
      properties:
        origin: {$ref: '#/components/schemas/Country'}
        age_ms: {type: integer, format: int64, description: 'Since the partner signed the list that is stored here; 100 years when no whole list has arrived yet, or, with `late`, when the node''s or the partner''s clock is wrong.'}
        late: {type: boolean, description: 'The partner promised a newer one by now, or a wrong clock may have ended entries early.'}
        quarantine: {type: string, description: 'Why nothing newer is taken from the partner; absent when all is well.'}
        unusable: {type: integer, format: int64, description: 'Items that the partner shows and that can''t be found here; absent when all can.'}
    PartnerList:
      description: What this cluster holds of a partner country's list.
      type: object
      additionalProperties: false
      required: [origin, age_ms, entries, reports, bytes, epoch, size, behind]
      properties:
        origin: {$ref: '#/components/schemas/Country'}
        age_ms: {type: integer, format: int64, description: 'As in the stamp.'}
        late: {type: boolean}
        quarantine: {type: string, description: 'Why nothing newer is taken: `rollback`, `split_view`, `bad_signature` and others; the feed format lists them.'}
        quarantine_detail: {type: string}
        quarantined_at: {type: string, format: date-time}
        last_quarantine: {type: string, description: 'The reason of an earlier quarantine, which is over.'}
        feed: {type: string, description: 'The id of the feed; absent until anything of one was accepted.'}
        entries: {type: integer, format: int64, description: 'Entries that can be found here.'}
        reports: {type: integer, format: int64, description: 'Reported documents that can be found here.'}
        bytes: {type: integer, format: int64, description: 'What they take.'}
        unusable: {type: integer, format: int64, description: 'Items that the partner shows and that can''t be found here; absent when all can.'}
        unusable_reason:
          type: string
          description: >-
            Why, of the last one: `invalid_record`; `foreign_document` (reported, but issued by
            another country); `long_run`; `no_room` (the quota is full); `ended_by_clock` (deleted by a time that ran ahead).
        unusable_record: {type: string, description: 'The id of the last one.'}
        epoch: {type: integer, format: int64}
        size: {type: integer, format: int64, description: 'Steps of the feed that were taken over.'}
        history: {type: string, description: 'Stands for these steps: at the same step the partner sees the same one, or somebody else speaks for it.'}
        behind: {type: integer, format: int64, description: 'Steps that the partner has announced and that are not here yet.'}
        verified_at: {type: string, format: date-time, description: 'When the partner signed the state that is stored; absent before the first whole one.'}
        heard_at: {type: string, format: date-time, description: 'When anything newer was accepted last.'}
        witnessed_at: {type: string, format: date-time, description: 'When the partner last proved that it shows here what it shows to all of its partners.'}
        same_as: {type: array, description: 'Partners that compared, and were shown the same.', items: {$ref: '#/components/schemas/Country'}}
        split_view: {type: string, description: 'Absent when all is well: the country shows different histories to its partners, or takes back what it has shown (`split_view`, `rollback`, `inconsistent`, `old_epoch`); or somebody else has its online key. It stays until the next epoch of the country.'}
        split_with: {$ref: '#/components/schemas/Country'}
        deleting: {type: integer, format: int64, description: 'Items still to be deleted after the partner was removed.'}
    Stage:
      type: object
      additionalProperties: false
      required: [stage, us]
      properties:
        stage: {type: string}
        us: {type: integer, format: int64, description: 'Microseconds.'}
    ProbeFace:
      type: object
      additionalProperties: false
      required: [box, model, quality]
      properties:
        box: {$ref: '#/components/schemas/Box'}
        model: {type: string}
        quality: {$ref: '#/components/schemas/FaceQuality'}
    FaceQuality:
      description: How good a photo of a face is. `flags` says what is wrong, what to mend first before all, and `advice` what to do about that first one.
      type: object
      additionalProperties: false
      required: [inter_eye_px, sharpness, dark, bright]
      properties:
        inter_eye_px: {type: number, format: double, description: 'Distance between the eye centres, pixels of the photo as sent.'}
        sharpness: {type: number, format: double, description: 'Comparable between photos of one `measures` only.'}
        dark: {type: number, format: double, description: 'Share of the face without detail, too dark.'}
        bright: {type: number, format: double, description: 'Share of the face without detail, too bright.'}
        flags: {type: array, items: {type: string}, description: 'low_resolution, blurred, clipped_dark, clipped_bright, side_lit, turned,
          tilted, cropped, eyes_covered, mouth_covered, too_dark, backlit, photocopied, stretched, bystander, hard_to_recognise;
          low_quality_probe for a photo that rules nobody out;
          low_quality_reference for an enrolled photo that should be replaced; where it is compared as a mean with others, the
          stricter threshold goes for the mean only if all of them have the flag.'}
        measures: {type: string, description: 'The formulas that `components` were made by; scores of two are not comparable. Absent for faces enrolled before it was recorded, and for templates.'}
        components: {type: array, items: {$ref: '#/components/schemas/QualityComponent'}}
        advice: {$ref: '#/components/schemas/Advice'}
    QualityComponent:
      description: One quality component of ISO/IEC 29794-5.
      type: object
      additionalProperties: false
      required: [name, value, score]
      properties:
        name: {type: string}
        value: {type: number, format: double, description: 'The native measure: pixels, degrees, shares or bits.'}
        score: {type: integer, minimum: 0, maximum: 100, description: '0 (worst) to 100.'}
    Advice:
      description: One short instruction for whoever takes the photo or reads the document.
      type: object
      additionalProperties: false
      required: [fr, en, pt]
      properties:
        fr: {type: string}
        en: {type: string}
        pt: {type: string}
    FaceMeasure:
      description: The quality limit that a photo missed.
      type: object
      additionalProperties: false
      required: [component, value, limit]
      properties:
        component: {type: string, description: 'A component of ISO/IEC 29794-5.'}
        value: {type: number, format: double}
        limit: {type: number, format: double}
    PhotoUse: {type: string, description: 'What a photo is for: more is asked of a reference, which is kept for years.', enum: [probe, reference]}
    QualityRequest:
      type: object
      additionalProperties: false
      required: [photo]
      properties:
        photo: {$ref: '#/components/schemas/PhotoInput'}
    PhotoVerdict:
      description: Whether a photo would be taken, and what to mend first. `quality` is there where a face was found.
      type: object
      additionalProperties: false
      required: [accepted, code, use]
      properties:
        accepted: {type: boolean}
        code: {type: string, description: '`ok`, or the problem code that a search or an enrolment would be refused with.'}
        use: {$ref: '#/components/schemas/PhotoUse'}
        detail: {type: string}
        advice: {$ref: '#/components/schemas/Advice'}
        measured: {$ref: '#/components/schemas/FaceMeasure'}
        box: {$ref: '#/components/schemas/Box'}
        boxes:
          description: The faces found, largest first, when there are several.
          type: array
          items: {$ref: '#/components/schemas/Box'}
        quality: {$ref: '#/components/schemas/FaceQuality'}
        detector: {type: string, description: 'What finds the faces: `yunet`, or dlib''s `hog`, which needs a larger picture to find all.'}

    Name:
      type: object
      additionalProperties: false
      required: [kind, full]
      properties:
        kind: {type: string, enum: [primary, alias, weak]}
        script: {$ref: '#/components/schemas/Script'}
        full: {type: string, minLength: 1, maxLength: 200}
        surname: {type: string, maxLength: 200}
        given: {type: string, maxLength: 200}
    Birth:
      description: A partial date, or a range when `to` is given.
      type: object
      additionalProperties: false
      required: [date]
      properties:
        date: {$ref: '#/components/schemas/PartialDate'}
        to: {$ref: '#/components/schemas/PartialDate'}
        place: {type: string, maxLength: 200}

    Parents:
      description: The parents' names as identity papers of the region carry them; a given name alone will do.
      type: object
      additionalProperties: false
      properties:
        father: {type: string, maxLength: 200}
        mother: {type: string, maxLength: 200}

    SafetyWarning: {type: string, enum: [armed, violent, escape_risk]}
    Document:
      type: object
      additionalProperties: false
      required: [type, number]
      properties:
        type: {$ref: '#/components/schemas/DocumentType'}
        number: {type: string, minLength: 1, maxLength: 40}
        issuer: {$ref: '#/components/schemas/Country'}
        expiry: {$ref: '#/components/schemas/PartialDate'}
        status: {$ref: '#/components/schemas/DocumentStatus'}
    Origin:
      type: object
      additionalProperties: false
      required: [country, authority]
      properties:
        country: {$ref: '#/components/schemas/Country'}
        authority: {type: string}
    EntryInput:
      type: object
      additionalProperties: false
      required: [category, action, legal_basis, offence, case_reference, issued, review_by, expires_at]
      properties:
        category: {$ref: '#/components/schemas/Category'}
        action: {$ref: '#/components/schemas/Action'}
        status: {type: string, description: 'Default `active` on creation, unchanged on replacement.', enum: [draft, active, suspended]}
        names: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Birth'}}
        sex: {$ref: '#/components/schemas/Sex'}
        nationalities: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Country'}}
        documents: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Document'}}
        objects: {type: array, maxItems: 20, x-omitempty: false, x-omitzero: true, description: 'If absent, an entry keeps those that it has; an empty list removes them.', items: {$ref: '#/components/schemas/LinkedObject'}}
        faces: {type: array, maxItems: 10, description: 'Only when the entry is created or imported.', items: {$ref: '#/components/schemas/FaceInput'}}
        facts: {type: string, maxLength: 4000, description: 'What is established.'}
        assessments: {type: string, maxLength: 4000, description: 'What somebody thinks.'}
        legal_basis: {type: string, minLength: 1, maxLength: 4000}
        offence: {type: string, minLength: 1, maxLength: 4000}
        case_reference: {type: string, minLength: 1, maxLength: 200}
        issued: {type: string, format: date-time}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        releasable_to: {type: array, maxItems: 60, description: 'The countries that the sharing policy may pass the entry on to. The field hides nothing from this cluster''s own users.', items: {$ref: '#/components/schemas/Country'}}
        caveats: {type: array, maxItems: 10, items: {type: string, minLength: 1, maxLength: 200}}
        specimen: {type: boolean}
        same_person_as:
          description: |
            The id of an entry of this country that is another warrant for the same person. A confirmation on one of them then counts
            for all. `none` removes the link. If absent, the link stays.
          type: string
          maxLength: 40
        distinct_from: {type: array, maxItems: 20, description: 'Entries with a document of this one whose persons are others. Two entries of one owner with one document are refused without this or `same_person_as` (409 `duplicate_person`).', items: {$ref: '#/components/schemas/Distinction'}}
        reason: {type: string, maxLength: 500, description: 'Why it is written, changed, suspended or activated. It is kept in the audit log, not in the entry.'}
        extension_assessment:
          type: string
          maxLength: 500
          description: |
            The assessment of this case that justifies a later `review_by` or `expires_at`, in at least 20
            characters. A change to a later date is refused without an assessment. The text is kept in
            `extensions`, and has no other use.
        parents: {$ref: '#/components/schemas/Parents'}
        warnings: {type: array, maxItems: 3, description: 'What the officer must know before approaching the person.', items: {$ref: '#/components/schemas/SafetyWarning'}}
        contact: {type: string, maxLength: 200, description: 'Whom to call about a lead: a service and its number.'}
        marks:
          description: Scars, tattoos and other distinguishing marks. If absent, an entry keeps its own; an empty text removes them.
          type: string
          maxLength: 500
          x-go-type-skip-optional-pointer: false
    EntryPatch:
      description: Any of the fields of `EntryInput` but `faces`; null clears an optional one. The result must be a whole valid `EntryInput`.
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        category: {$ref: '#/components/schemas/Category'}
        action: {$ref: '#/components/schemas/Action'}
        status: {type: string, enum: [draft, active, suspended]}
        names: {type: array, nullable: true, maxItems: 50, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, nullable: true, maxItems: 10, items: {$ref: '#/components/schemas/Birth'}}
        sex: {type: string, nullable: true, enum: [M, F, X, null]}
        nationalities: {type: array, nullable: true, maxItems: 60, items: {$ref: '#/components/schemas/Country'}}
        documents: {type: array, nullable: true, maxItems: 20, items: {$ref: '#/components/schemas/Document'}}
        objects: {type: array, nullable: true, maxItems: 20, items: {$ref: '#/components/schemas/LinkedObject'}}
        facts: {type: string, nullable: true, maxLength: 4000}
        assessments: {type: string, nullable: true, maxLength: 4000}
        legal_basis: {type: string, minLength: 1, maxLength: 4000}
        offence: {type: string, minLength: 1, maxLength: 4000}
        case_reference: {type: string, minLength: 1, maxLength: 200}
        issued: {type: string, format: date-time}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        releasable_to: {type: array, nullable: true, maxItems: 60, description: 'The countries that the sharing policy may pass the entry on to. The field hides nothing from this cluster''s own users.', items: {$ref: '#/components/schemas/Country'}}
        caveats: {type: array, nullable: true, maxItems: 10, items: {type: string, minLength: 1, maxLength: 200}}
        specimen: {type: boolean, nullable: true}
        same_person_as: {type: string, nullable: true, maxLength: 40}
        distinct_from: {type: array, nullable: true, maxItems: 20, items: {$ref: '#/components/schemas/Distinction'}}
        reason: {type: string, maxLength: 500}
        extension_assessment: {type: string, maxLength: 500}
        parents:
          type: object
          nullable: true
          additionalProperties: false
          properties:
            father: {type: string, nullable: true, maxLength: 200}
            mother: {type: string, nullable: true, maxLength: 200}
        warnings: {type: array, nullable: true, maxItems: 3, items: {$ref: '#/components/schemas/SafetyWarning'}}
        contact: {type: string, nullable: true, maxLength: 200}
        marks: {type: string, nullable: true, maxLength: 500}
    FaceInput:
      description: Exactly one of `photo` and `template`.
      type: object
      additionalProperties: false
      minProperties: 1
      maxProperties: 1
      properties:
        photo: {$ref: '#/components/schemas/PhotoInput'}
        template: {$ref: '#/components/schemas/TemplateInput'}
    Face:
      description: For a weak reference, and a face of the model `picture_only`, `quality.advice` says what it can still catch.
      type: object
      additionalProperties: false
      required: [id, model, quality, has_photo]
      properties:
        id: {$ref: '#/components/schemas/Uuid'}
        model: {type: string}
        quality: {$ref: '#/components/schemas/FaceQuality'}
        has_photo: {type: boolean}
        added_at: {type: string, format: date-time}
        replace_by: {type: string, format: date-time, description: 'For a low_quality_reference: when a better photo should have been found. Nothing happens by itself.'}
    Written:
      type: object
      additionalProperties: false
      required: [index, replayed]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
        office_warnings: {type: array, x-go-type-skip-optional-pointer: false, description: 'Only after a change of the sharing policy.', items: {$ref: '#/components/schemas/OfficeWarning'}}
    PartnerRemoved:
      type: object
      additionalProperties: false
      required: [index, replayed]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        not_taken_back: {type: boolean, description: 'The partner keeps what it has of this country''s list: call it.'}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
        held: {$ref: '#/components/schemas/PartnerHeld'}
    PartnerHeld:
      description: |
        What was stored of a partner's list when it was removed. The partner can check it against
        its own feed at that size.
      type: object
      additionalProperties: false
      required: [feed, epoch, entries, reports, size, root, state, left]
      properties:
        feed: {type: string}
        epoch: {type: integer, format: int64}
        entries: {type: integer, format: int64}
        reports: {type: integer, format: int64}
        size: {type: integer, format: int64, description: 'Steps of its feed that were verified.'}
        root: {type: string, description: 'The root of their Merkle tree, in hexadecimal.'}
        state: {type: string, description: 'The root of the items that were stored, in hexadecimal.'}
        verified_at: {type: string, format: date-time, description: 'When the partner had signed what was stored.'}
        left: {type: integer, format: int64, description: 'Items still to be deleted; this goes on by itself, within seconds.'}
    CountryStatus:
      type: object
      additionalProperties: false
      required: [country, set_up, certified]
      properties:
        country: {$ref: '#/components/schemas/Country'}
        set_up: {type: boolean, description: 'False before the first `PUT`; all that follows is then absent.'}
        name: {type: string}
        addresses: {type: array, items: {type: string}}
        country_keys: {type: array, description: 'The offline keys in force.', items: {type: string}}
        threshold: {type: integer, description: 'How many of them sign together.'}
        feed_keys: {type: array, description: 'The online keys of this cluster.', items: {type: string}}
        epoch: {type: integer, format: int64, description: 'Rises when a backup is restored; the offline keys certify each.'}
        serial: {type: integer, format: int64, description: 'Of the certificate in force, 0 for none.'}
        certified: {type: boolean, description: 'Whether the certificate in force is good for the present epoch and time; without it partners get nothing new.'}
        certified_until: {type: string, format: date-time, description: 'When the certificate ends, if nothing else ends it before; absent when it is not good now.'}
        keys_unsigned: {type: boolean, description: 'New keys wait for the next certificate. Until then the old ones hold, and are on the card.'}
        request: {type: string, description: 'The text of the next certificate, to be signed.'}
        card: {type: string}
        fingerprint: {type: string}
    CountryInput:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 200}
        addresses: {type: array, maxItems: 8, description: 'HOST:PORT of the nodes that partners may ask.', items: {type: string, maxLength: 200}}
        country_keys: {type: array, maxItems: 8, description: 'The public parts of the offline keys; later ones come with a certificate.', items: {type: string, maxLength: 300}}
        threshold: {type: integer, minimum: 1, maximum: 8, description: 'The default is 1.'}
        keys_lost: {type: boolean, description: 'Take `country_keys` in place of lost ones. Every partner must replace the card.'}
        new_key: {type: boolean, description: 'Draw another online key.'}
    CountryCertificate:
      type: object
      additionalProperties: false
      required: [certificate]
      properties:
        certificate: {type: string, maxLength: 16384}
    CountryKeysInput:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 10, maxLength: 1000}
    EpochInput:
      type: object
      additionalProperties: false
      required: [epoch, reason]
      properties:
        epoch: {type: integer, format: int64, minimum: 1, description: 'The present one.'}
        reason: {type: string, minLength: 10, maxLength: 1000}
    FieldGroup:
      type: string
      description: A part of an entry, as `docs/feed-format.md` lists them. The core goes with any other. `objects` are shown only beside another group.
      enum: [core, identity, templates, documents, photo, case, objects]
    SharingGrant:
      type: object
      additionalProperties: false
      required: [partner]
      properties:
        partner: {$ref: '#/components/schemas/Country'}
        categories: {type: array, minItems: 1, maxItems: 4, description: 'Absent: all.', items: {$ref: '#/components/schemas/Category'}}
        groups: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/FieldGroup'}}
        reports: {type: boolean, description: 'Reported documents too.'}
    SharingCaveat:
      description: What an entry's caveat withholds, whatever is granted. An entry with a caveat that is not listed goes to no partner.
      type: object
      additionalProperties: false
      required: [caveat]
      properties:
        caveat: {type: string, minLength: 1, maxLength: 200}
        withhold: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/FieldGroup'}}
        services: {type: boolean, description: 'Withheld from other services of this country too.'}
    ServiceRule:
      description: |
        What a service of this country sees of another's entries. Without a rule about the two
        it sees them whole; with one, what all such rules show together. A search finds every
        entry all the same, and names the owner to call.
      type: object
      additionalProperties: false
      properties:
        service: {type: string, maxLength: 200, description: 'Who sees them; absent: every other service.'}
        of: {type: string, maxLength: 200, description: 'Whose entries; absent: those of every other service.'}
        categories: {type: array, minItems: 1, maxItems: 4, description: 'Absent: all.', items: {$ref: '#/components/schemas/Category'}}
        groups: {type: array, maxItems: 7, description: 'Absent: nothing, but in a lead the core.', items: {$ref: '#/components/schemas/FieldGroup'}}
        reports: {type: boolean, description: 'Reported documents too.'}
    PartnerTerms:
      type: object
      additionalProperties: false
      required: [partner]
      properties:
        partner: {$ref: '#/components/schemas/Country'}
        ask_first:
          type: array
          maxItems: 7
          description: An item that asks for one of these actions raises no lead until it is accepted.
          items: {$ref: '#/components/schemas/Action'}
        bureau:
          type: string
          maxLength: 200
          description: This country's duty number. Posts see it in place of the owner's contact, and hit reports wait for approval.
        paused: {type: boolean, description: 'No item of this partner raises a lead.'}

    CustodyLimits:
      type: object
      x-go-type-skip-optional-pointer: false
      additionalProperties: false
      properties:
        wait_minutes: {type: integer, minimum: 0, maximum: 43200, description: 'From the referral, while unconfirmed; 0 for no limit.'}
        hold_minutes: {type: integer, minimum: 0, maximum: 43200, description: 'From the referral, for somebody who is held.'}

    PartnerDecisionKind:
      type: string
      enum: [refuse, review, accept, send, withhold]

    PartnerDecisionInput:
      type: object
      additionalProperties: false
      required: [id, decision]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        decision: {$ref: '#/components/schemas/PartnerDecisionKind'}
        reference: {type: string, maxLength: 60, description: 'The number of the written decision, to refuse or accept. Never its ground.'}
        version: {type: integer, format: int64, minimum: 1, description: 'With `send`: the version of the report that was read.'}

    PartnerDecisionStep:
      type: object
      additionalProperties: false
      required: [decision, by, at]
      properties:
        decision: {$ref: '#/components/schemas/PartnerDecisionKind'}
        reference: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}

    PartnerItem:
      type: object
      additionalProperties: false
      required: [id, partner, state]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        partner: {$ref: '#/components/schemas/Country'}
        state:
          type: string
          enum: [unsent, unreviewed, same_person, action, refused, withheld, accepted]
          description: |
            `unsent` and `withheld` are hit reports. `unreviewed` is a refusal that awaits a second person. `same_person` may be
            about a refused person, and `action` is outside the terms: both wait for a decision.
        steps: {type: array, items: {$ref: '#/components/schemas/PartnerDecisionStep'}}
        report: {$ref: '#/components/schemas/HitReport'}
        version: {type: integer, format: int64}
        names: {type: array, description: 'This and what follows are for those who may read entries.', items: {type: string}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        documents: {type: array, items: {type: string}}
        action: {$ref: '#/components/schemas/Action'}
        offence: {type: string}
        contact: {type: string, description: 'The owner''s own.'}

    PartnerItemList:
      type: object
      additionalProperties: false
      required: [items, truncated]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartnerItem'}}
        truncated: {type: boolean}

    Task:
      description: One thing that the country needs a person for. It names no traveller and no listed person.
      type: object
      additionalProperties: false
      required: [code, level, title]
      properties:
        code: {type: string, description: 'What is the case, such as `node_silent`. A task about a member, an edge post or a partner begins with `node_`, `post_` or `partner_`. More may be added.'}
        subject: {type: string, description: 'The machine, partner or record that it concerns.'}
        level: {type: string, description: '`danger`, `warning`, `setup` for what a new country has left to do, or `notice`.'}
        title: {$ref: '#/components/schemas/Advice'}
        remedy: {$ref: '#/components/schemas/Advice'}
        detail: {$ref: '#/components/schemas/Advice'} # A cause or a free text, which no alarm carries.
        page: {type: string, description: 'Where it is done in the console, after `#/`.'}

    PartnerTask:
      type: object
      additionalProperties: false
      required: [kind, count, text]
      properties:
        kind: {type: string, description: '`unsent`, `unreviewed`, `pending` or `growth`.'}
        partner: {type: string, description: 'The country, for `pending` and `growth`.'}
        count: {type: integer}
        text: {$ref: '#/components/schemas/Advice'}

    SharingPolicy:
      type: object
      additionalProperties: false
      required: [revision, grants, caveats]
      properties:
        terms:
          type: array
          maxItems: 256
          description: How this country acts on each partner's list. Left out, they stay as they are, as does `custody`.
          x-go-type-skip-optional-pointer: false
          items: {$ref: '#/components/schemas/PartnerTerms'}
        custody: {$ref: '#/components/schemas/CustodyLimits'}
        revision: {type: integer, format: int64, minimum: 0}
        decided_by: {type: string, maxLength: 200, description: 'Whose decision it was; ignored when a policy is set, as is `decided_at`.'}
        decided_at: {type: string, format: date-time}
        grants: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/SharingGrant'}}
        caveats: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/SharingCaveat'}}
        services: {type: array, maxItems: 256, description: 'Rules between the services of this country; absent: all of them see everything.', items: {$ref: '#/components/schemas/ServiceRule'}}
    PartnerInput:
      type: object
      additionalProperties: false
      required: [card, fingerprint]
      properties:
        card: {type: string, maxLength: 16384}
        fingerprint: {type: string, maxLength: 40}
        follow: {type: boolean, description: 'Fetch the list of the partner, if its card has addresses.'}
        replace: {type: boolean, description: 'Other country keys on the card are trusted from then on. The received list stays.'}
        anew: {type: boolean, description: 'As `replace`, for a partner that has begun another feed: its list is deleted, and taken anew.'}
        phone: {$ref: '#/components/schemas/PostPhone'}
        terms: {allOf: [{$ref: '#/components/schemas/PartnerTerms'}], x-go-type-skip-optional-pointer: false}
        quota_mb: {type: integer, minimum: 0, maximum: 4096, description: 'The most that the partner''s items take here, in MiB. 0: as before, 256 at first. The memory of each node must hold about as much again.'}
    PartnerPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        former:
          description: Removed partners that have not confirmed the withdrawal of this country's list.
          type: array
          items: {$ref: '#/components/schemas/Country'}
        items: {type: array, items: {$ref: '#/components/schemas/Partner'}}
    Partner:
      type: object
      additionalProperties: false
      required: [country, name, fingerprint, follow, added_by, added_at, updated_at]
      properties:
        country: {$ref: '#/components/schemas/Country'}
        name: {type: string}
        phone: {type: string}
        addresses: {type: array, items: {type: string}}
        fingerprint: {type: string, description: 'Of its card.'}
        follow: {type: boolean}
        added_by: {type: string}
        added_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        quota_mb: {type: integer, description: 'The most that its items take here, in MiB.'}
        sending: {$ref: '#/components/schemas/PartnerSending'}
        receiving: {$ref: '#/components/schemas/PartnerList'}
        obstacles:
          description: >-
            Why nothing flows; absent when nothing is known against the exchange. When the partner's list is missing
            or late, the node tries the partner's addresses to find out, for up to five seconds.
          type: array
          items: {$ref: '#/components/schemas/PartnerObstacle'}
    PartnerObstacle:
      description: One reason why nothing reaches a partner, or nothing comes from it.
      type: object
      additionalProperties: false
      required: [direction, code, detail, remedy]
      properties:
        direction: {type: string, description: '`sending` or `receiving`.'}
        code:
          type: string
          description: >-
            Sending: `not_certified`, `another_history`, `lost_history`, `held_back`, `no_address`,
            `no_listener`, `never_fetched`, `not_fetching`, `no_policy`, `no_entry`, `not_releasable`,
            `unknown_caveat`, `category_not_granted`, `nothing_left`, `no_report`. Receiving: `quarantine`,
            `no_file`, `unreachable`, `wrong_key`, `not_paired`, `partner_not_certified`, `waiting`, `unusable`,
            `shares_nothing`; and, while items still flow, `clock_ahead`, `clock_behind`, `clock_here`,
            `clock_dropped`. About replaced keys: `keys_unsigned`, `keys_not_taken`, `keys_old_used`,
            `keys_retired`. `older_version`: the partner gets nothing until it runs 1.5.0 or later. More may be added.
        detail: {type: string, description: 'The cause, in English.'}
        remedy: {type: string, description: 'What to do, in English.'}
    PartnerSending:
      description: The feed to a partner.
      type: object
      additionalProperties: false
      required: [feed, epoch, size, records, policy, issued_at, key_generation, keyed_at, unfinished, certified]
      properties:
        feed: {type: string}
        epoch: {type: integer, format: int64}
        size: {type: integer, format: int64, description: 'Steps so far.'}
        history: {type: string, description: 'Stands for all steps: at the same step the partner sees the same one, or somebody else speaks for this country.'}
        records: {type: integer, format: int64, description: 'Entries and reported documents that the partner may see now.'}
        policy: {type: integer, format: int64, description: 'The revision of the sharing policy that it follows.'}
        issued_at: {type: string, format: date-time, description: 'As of when the partner is told the list is.'}
        key_generation: {type: integer, format: int64}
        keyed_at: {type: string, format: date-time}
        unfinished: {type: boolean, description: 'Entries are still being looked at after a change of policy.'}
        certified: {type: boolean}
        asked_at: {type: string, format: date-time, description: 'When the partner last asked this node; absent if it did not since the node started.'}
        verified_size: {type: integer, format: int64, description: 'How many steps it then had verified.'}
        ahead: {type: boolean, description: 'It has verified steps that this cluster has lost, or never had: see `POST /v1/country/epoch`.'}
        another_history: {type: boolean, description: 'It has verified other steps than this cluster signed: somebody else has an online key of this country.'}
        cosigned_size: {type: integer, format: int64, description: 'Up to which step the partner has signed beside this country that it has verified the feed; absent before it did.'}
        cosigned_at: {type: string, format: date-time, description: 'When that signature arrived.'}
        loss: {$ref: '#/components/schemas/FeedLoss'}
        body_version: {type: integer, description: '9 when it gets distinguishing marks, and is told of handovers, thefts and sighted objects; 7 when it learns which revisions were corrected; 6 when its files carry photos and disclosures; 5 when the partner also gets links between warrants, and tickets; 4 when it gets kinds of ending, measures and clearances; 3 when it can get objects; 2 when it gets parents, warnings and contact; 1 when it gets entries without them.'}
    BodyVersionInput:
      type: object
      additionalProperties: false
      required: [version]
      properties:
        version: {type: integer, minimum: 1, maximum: 9}
    FeedLoss:
      description: |
        Absent unless the end of the log was lost: a backup was restored, or a cluster recovered. The
        recipient of a feed is then asked for what it holds beyond what is left, as soon as it comes. Each
        item that came back is in the audit log (`takeBack`), with the groups that did not.
      type: object
      additionalProperties: false
      required: [epoch, left, asked, returned, ended, unclear, newer, photos]
      properties:
        epoch: {type: integer, format: int64, description: 'The epoch that began with the loss.'}
        left: {type: integer, format: int64, description: 'How many steps of the feed were left.'}
        asked: {type: boolean, description: 'It has handed in what it holds.'}
        at: {type: string, format: date-time, description: 'When it did.'}
        returned: {type: integer, format: int64, description: 'Entries and reported documents that are on the list again as this country had signed them.'}
        ended: {type: integer, format: int64, description: 'Items that were taken away from it after the backup: such entries are suspended, reports withdrawn.'}
        unclear: {type: integer, format: int64, description: 'Items that were taken away from it by a change of the sharing policy, or since they ended: which can''t be told. They stay as they are.'}
        newer: {type: integer, format: int64, description: 'Items that were changed here since the loss, and stay as they are.'}
        photos: {type: integer, format: int64, description: 'Photos of entries that came back, which were here still or which it had looked at and gave back.'}
    ReturnedRecord:
      type: object
      additionalProperties: false
      required: [record, kind, revision, off_list, missing, lost_photos, from, at]
      properties:
        record: {type: string}
        kind: {type: string, enum: [entry, report]}
        revision: {type: integer, format: int64}
        off_list: {type: boolean, description: 'It was taken away from a partner before the loss, and is suspended or withdrawn: decide what holds.'}
        missing: {type: array, description: 'Groups that nobody had to give back: they are as in the backup, or empty. Write them anew.', items: {$ref: '#/components/schemas/FieldGroup'}}
        lost_photos: {type: integer, description: 'Photos that it was signed with and that nobody who came since has: enrol them anew.'}
        from: {type: array, description: 'Who stored the item: countries, and own posts as `post/NAME`.', items: {type: string}}
        at: {type: string, format: date-time}
        not_held_by: {type: array, description: 'Recipients that did not hold it, although the backup or another copy says they would. Check whether it was withdrawn, and its `releasable_to`.', items: {type: string}}
        leaves: {type: array, description: 'Partners that hold it, and to which the list as it is now does not show it.', items: {type: string}}
        conflict: {type: boolean, description: 'It was changed here since the loss, so the content of a copy was not taken.'}
        release_unknown: {type: boolean, description: 'Only posts gave it back, and their copies have no `releasable_to`: it is as in the backup, or empty.'}
    UnsettledRecipient:
      type: object
      additionalProperties: false
      required: [recipient, cause, held_back, lost_after]
      properties:
        recipient: {type: string, description: 'A country, or `post/NAME`.'}
        cause: {type: string, description: '`no_answer`: it has not given back what it holds. `policy_lost`: it was served under a sharing policy that was lost. `unreadable`: see `unread`. `would_lose`: it holds items that are `off_list` because another partner had lost them.'}
        held_back: {type: boolean, description: 'It keeps what it holds and gets nothing new, not even withdrawals.'}
        lost_after: {type: integer, format: int64, description: 'What a partner without a link passes as `lost_after` when it writes its file.'}
        unread: {type: array, description: 'Up to 200 items that it holds and that came without a readable copy.', items: {type: string}}
    FeedResumption:
      type: object
      additionalProperties: false
      required: [recipient, reason]
      properties:
        recipient: {type: string, minLength: 1, maxLength: 100, description: 'A country, or `post/NAME`.'}
        reason: {type: string, minLength: 1, maxLength: 200}
    ReturnedList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ReturnedRecord'}}
        unsettled: {type: array, description: 'Who has not answered yet, or waits for a decision.', items: {$ref: '#/components/schemas/UnsettledRecipient'}}
        differences:
          type: array
          maxItems: 1000
          description: 'For administrators, on the first page: on whom people may have decided otherwise, the most urgent first.'
          items: {$ref: '#/components/schemas/DifferingPerson'}
        more_differences: {type: integer, description: 'How many less urgent persons are left out.'}
        next: {type: string, description: 'Cursor of the next page; absent at the end.'}
    DifferingPerson:
      description: A listed person with all his warrants, a reported document, an account or an API key.
      type: object
      additionalProperties: false
      required: [urgent, differences]
      properties:
        name: {type: string, description: 'The listed name, the login or the key''s label. Absent if it is gone, or hidden from the reader.'}
        urgent: {type: boolean, description: 'Somebody may be held or let go wrongly until a person acts.'}
        differences: {type: array, items: {$ref: '#/components/schemas/Difference'}}
    Difference:
      type: object
      additionalProperties: false
      required: [topic, state, text]
      properties:
        topic: {type: string, description: '`stop`, `clearance`, `partner`, `ending`, `erasure`, `account` or `key`. Topics may be added.'}
        state:
          type: string
          description: |
            `unconfirmed`: no copy vouches for what the centre has. `waits`: an unconfirmed post has returned a decision. `applied`: that
            decision is in force again. `overtaken`: somebody has decided since. `left`: a person must settle it.
        entry_id: {$ref: '#/components/schemas/EntryId'}
        record: {type: string, description: 'The adjudication of a stop or a clearance.'}
        post: {type: string, description: 'The post that has the traveller, or that has returned the decision.'}
        by: {type: string, description: 'The login or id of whoever decided.'}
        at: {type: string, format: date-time, description: 'When it was decided.'}
        text: {$ref: '#/components/schemas/Advice'}
    HistoryGap:
      description: The centre was restored or recovered, and what was decided on the record between the two times may be missing.
      type: object
      additionalProperties: false
      required: [from, until, state]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
        state:
          type: string
          description: |
            `unconfirmed`: no copy vouches for the last step. `returned`: `post` has returned its copy, and is not confirmed yet.
            `confirmed`: that post is confirmed. `decided`: a person has acted on the record since.
        post: {type: string}
    PartnerPreview:
      type: object
      additionalProperties: false
      required: [shown, groups]
      properties:
        shown: {type: boolean}
        code: {type: string, description: 'Why the entry is not shown; absent when it is.'}
        detail: {type: string}
        groups: {type: array, items: {$ref: '#/components/schemas/PreviewGroup'}}
        entry: {$ref: '#/components/schemas/Entry'}
    EntryHolderList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/EntryHolder'}}
        posts: {type: array, description: 'The posts and partners that have not confirmed that the entry is off the list.', items: {$ref: '#/components/schemas/PostToCall'}}
        edge_posts: {type: array, description: 'Of an entry in force: the edge posts in service, by name.', items: {$ref: '#/components/schemas/PostHolder'}}
    PostHolder:
      type: object
      additionalProperties: false
      required: [name, state]
      properties:
        name: {type: string}
        state:
          type: string
          description: '`holds`: it has confirmed the entry as it is now. `may_hold`: it has not. `not_shown`: the entry is not sent to it.'
    EntryHolder:
      type: object
      additionalProperties: false
      required: [partner, state, revision, told_at]
      properties:
        partner: {$ref: '#/components/schemas/Country'}
        state: {type: string, enum: [holds, may_hold, deleted], description: '`holds` and `deleted` are the partner''s own word; `may_hold`: it has not confirmed what it was told last, and may hold that revision, an earlier one or none.'}
        revision: {type: integer, format: int64, description: 'The one that it was told of last; of a withdrawal that of the withdrawn entry.'}
        told_at: {type: string, format: date-time, description: 'When that was published to it.'}
        signed_at: {type: string, format: date-time, description: 'When its signature under a list that has this arrived; absent before.'}
        body_version: {type: integer, description: 'The version of its feed''s bodies. From 4 on, it reads how an entry has ended.'}
    PartnerDisclosureInput:
      type: object
      additionalProperties: false
      required: [groups, reason]
      properties:
        groups: {type: array, minItems: 1, maxItems: 5, items: {$ref: '#/components/schemas/FieldGroup'}}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '\S'}
        end: {type: boolean, description: 'Disclose later versions no more.'}
    PartnerDisclosureList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartnerDisclosure'}}
    PartnerDisclosure:
      type: object
      additionalProperties: false
      required: [entry_id, groups, reason, decided_by, decided_at]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        groups: {type: array, items: {$ref: '#/components/schemas/FieldGroup'}}
        reason: {type: string}
        decided_by: {type: string}
        decided_at: {type: string, format: date-time}
    DisclosedPart:
      description: |
        A group of fields that the partner country which owns the entry has disclosed of it. The
        fields were verified against the signed leaf of that revision, so they are unaltered.
      type: object
      additionalProperties: false
      required: [group, revision, received_at, entry]
      properties:
        group: {$ref: '#/components/schemas/FieldGroup'}
        revision: {type: integer, format: int64}
        received_at: {type: string, format: date-time}
        entry: {$ref: '#/components/schemas/Entry'}
    PreviewGroup:
      type: object
      additionalProperties: false
      required: [group, shown, code, detail]
      properties:
        group: {$ref: '#/components/schemas/FieldGroup'}
        shown: {type: boolean}
        code: {type: string}
        detail: {type: string}
    Entry:
      type: object
      additionalProperties: false
      required: [id, origin, category, action, status, revision, names, faces, legal_basis, offence, case_reference, issued, review_by, expires_at, specimen, created_at, updated_at]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        category: {$ref: '#/components/schemas/Category'}
        action: {$ref: '#/components/schemas/Action'}
        status: {$ref: '#/components/schemas/EntryStatus'}
        revision: {type: integer, format: int64}
        names: {type: array, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        sex: {$ref: '#/components/schemas/Sex'}
        nationalities: {type: array, items: {$ref: '#/components/schemas/Country'}}
        documents: {type: array, items: {$ref: '#/components/schemas/Document'}}
        objects: {type: array, items: {$ref: '#/components/schemas/LinkedObject'}}
        faces: {type: array, items: {$ref: '#/components/schemas/Face'}}
        facts: {type: string}
        assessments: {type: string}
        legal_basis: {type: string}
        offence: {type: string}
        case_reference: {type: string}
        issued: {type: string, format: date-time}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        releasable_to: {type: array, description: 'The countries that the sharing policy may pass the entry on to. The field hides nothing from this cluster''s own users.', items: {$ref: '#/components/schemas/Country'}}
        caveats: {type: array, items: {type: string}}
        specimen: {type: boolean}
        created_at: {type: string, format: date-time}
        updated_at: {type: string, format: date-time}
        withdrawn_reason: {type: string}
        other_warrants: {type: array, items: {$ref: '#/components/schemas/OtherWarrant'}}
        distinct_from: {type: array, items: {$ref: '#/components/schemas/Distinction'}}
        extensions: {type: array, description: 'When the entry was kept longer than decided before, oldest first.', items: {$ref: '#/components/schemas/Extension'}}
        limited: {$ref: '#/components/schemas/Limited'}
        disclosed: {type: array, description: 'Of a partner country''s entry: what it has disclosed beyond what it shares.', items: {$ref: '#/components/schemas/DisclosedPart'}}
        alert_override: {$ref: '#/components/schemas/AlertOverride'}
        alerts: {$ref: '#/components/schemas/AlertCondition'}
        displaced: {type: boolean, description: 'The entry would raise leads more readily without partners'' entries and public lists.'}
        as_namesake: {type: boolean, description: 'Of an indistinct entry: while the list is short, its exact name still goes to the
          second line, as an `unsettled` namesake.'}
        relies_on_word: {type: boolean, description: 'The person goes free by naming other parents or another birthplace, like an honest
          namesake.'}
        by_face:
          type: string
          description: >-
            What a search by face makes of the entry at this node. `good` or `weak`: its best photo. `no_photo`: it has none that the
            node compares. `minor`: the country does not search minors by face. `suspended`: face search is suspended.
        to_add: {type: array, description: 'Of an indistinct entry: what would make it raise leads, the most useful first.', items: {$ref: '#/components/schemas/Settle'}}
        source: {$ref: '#/components/schemas/EntrySource'}
        parents: {$ref: '#/components/schemas/Parents'}
        warnings: {type: array, maxItems: 3, description: 'What the officer must know before approaching the person.', items: {$ref: '#/components/schemas/SafetyWarning'}}
        contact: {type: string, maxLength: 200, description: 'Whom to call about a lead: a service and its number.'}
        marks: {type: string, description: 'Scars, tattoos and other distinguishing marks. People compare them; no search weighs them.'}
        end_kind: {$ref: '#/components/schemas/EndKind'}
        merged_into: {$ref: '#/components/schemas/EntryId'}
        minor: {type: boolean, description: 'Every date of birth says that the person is a minor.'}
        references: {type: array, items: {$ref: '#/components/schemas/Reference'}}
    AlertOverride:
      description: |
        The decision, or the proposal, that an entry raises leads on its name however common that is. An
        edge post knows `state` and `approved_at` alone.
      type: object
      additionalProperties: false
      required: [state]
      properties:
        state: {type: string, enum: [proposed, approved]}
        reason: {type: string, description: 'That of the proposal.'}
        proposed_by: {type: string, description: 'The id of an account.'}
        proposed_at: {type: string, format: date-time}
        approved_by: {type: string}
        approved_at: {type: string, format: date-time}
        name_alerts_per_day: {type: number, format: double, description: 'The false leads a day that were expected at the last step.'}
    AlertOverrideInput:
      type: object
      additionalProperties: false
      required: [step, reason]
      properties:
        step: {type: string, enum: [propose, approve, withdraw]}
        reason: {type: string, minLength: 10, maxLength: 500, pattern: '\S'}
    Distinction:
      description: Why the person of another entry is somebody else.
      type: object
      additionalProperties: false
      required: [entry, reason]
      properties:
        entry: {$ref: '#/components/schemas/EntryId'}
        reason: {type: string, minLength: 10, maxLength: 300}
    Extension:
      description: A decision to keep an entry longer.
      type: object
      additionalProperties: false
      required: [at, by, review_by, expires_at, assessment]
      properties:
        at: {type: string, format: date-time}
        by: {type: string, description: 'The id of the account.'}
        review_by: {type: string, format: date-time, description: 'The date of review until then.'}
        expires_at: {type: string, format: date-time, description: 'The end date until then.'}
        assessment: {type: string}
    Deadlines:
      description: The cluster's own entries that their owner has to look at. Counted every minute at most, and less often on a long list.
      type: object
      additionalProperties: false
      required: [ending, ending_soon, review_due, review_due_soon, review_overdue, extended, extensions, counted_at]
      properties:
        ending: {type: integer, description: 'End within 122 days.'}
        ending_soon: {type: integer, description: 'End within 30 days.'}
        review_due: {type: integer, description: 'Are to be reviewed within 122 days.'}
        review_due_soon: {type: integer, description: 'Are to be reviewed within 30 days.'}
        review_overdue: {type: integer, description: 'Should have been reviewed by now.'}
        ran_out: {type: integer, description: 'Have run out, and nobody has extended or ended them since. `review_within` lists them.'}
        drafts: {type: integer, description: 'Are drafts, which no search finds.'}
        extended: {type: integer, description: 'Were extended once or more.'}
        extensions: {type: integer, description: 'How often, in all.'}
        counted_at: {type: string, format: date-time}
    Links:
      description: Entries of other owners on the person of a candidate. `notice` tells an officer which one to follow first.
      type: object
      additionalProperties: false
      properties:
        entries: {type: array, items: {$ref: '#/components/schemas/EntryId'}}
        first: {$ref: '#/components/schemas/EntryId'}
        action: {$ref: '#/components/schemas/Action'}
        notice: {$ref: '#/components/schemas/Advice'}
    SearchRules:
      type: object
      additionalProperties: false
      required: [target_fpir, minors_fpir, floor_fpir, node_fpir, node_setting, history]
      properties:
        target_fpir: {type: number, format: double, description: 'The highest target FPIR that counts of a node''s setting.'}
        minors_fpir: {type: number, format: double, description: 'The target for entries about minors; 0: not by face.'}
        floor_fpir: {type: number, format: double, description: 'What one administrator alone can''t go beyond.'}
        node_fpir: {type: number, format: double, description: 'At what the node that was asked searches.'}
        node_setting: {type: number, format: double, description: 'What its configuration says.'}
        history: {type: array, description: 'Every decision, the newest first.', items: {$ref: '#/components/schemas/RuleChange'}}
    SettingList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Setting'}}
        upgrading: {type: boolean, description: 'Not all members are upgraded yet, so each goes by its own file.'}
        edge_post: {type: boolean, description: 'This is an edge post. It takes from its file what it does not take from its home.'}
    Setting:
      type: object
      additionalProperties: false
      required: [key, section, kind, value, default, heading, label, help]
      properties:
        key: {type: string}
        section: {type: string, description: 'The key without its last part.'}
        kind: {type: string, description: '`text`, `secret`, `switch`, `number`, `period`, `list` or `map`.'}
        long: {type: boolean, description: 'The text may have several lines.'}
        value: {type: string, description: 'A secret that is set reads `(secret)`.'}
        default: {type: string}
        heading: {$ref: '#/components/schemas/Advice'}
        label: {$ref: '#/components/schemas/Advice'}
        help: {$ref: '#/components/schemas/Advice'}
        changed_by: {type: string, description: 'Who has chosen the value: a login or an id.'}
        changed_at: {type: string, format: date-time}
        from_home: {type: boolean}
        in_file: {type: string, x-go-type-skip-optional-pointer: false, description: 'What this node''s file says instead, which does not count.'}
    SettingValues:
      description: 'By key. Values are text, such as `true`, `0.01`, `30d`, `first, second` or `key: value, other: value`.'
      type: object
      maxProperties: 100
      additionalProperties: {type: string, maxLength: 20000}
    SettingsInput:
      type: object
      additionalProperties: false
      required: [values]
      properties:
        values: {$ref: '#/components/schemas/SettingValues'}
        reason: {type: string, maxLength: 500}
    SettingChanges:
      type: object
      additionalProperties: false
      required: [changes]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/SettingChange'}}
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
    SettingChange:
      type: object
      additionalProperties: false
      required: [key, from, to]
      properties:
        key: {type: string}
        from: {type: string}
        to: {type: string}
    SearchRulesInput:
      type: object
      additionalProperties: false
      required: [target_fpir, minors_fpir, reason]
      properties:
        target_fpir: {type: number, format: double, minimum: 0, maximum: 0.5}
        minors_fpir: {type: number, format: double, minimum: 0, maximum: 0.05}
        reason: {type: string, minLength: 10, maxLength: 1000}
    RuleReviewInput:
      type: object
      additionalProperties: false
      required: [accept, reason]
      properties:
        accept: {type: boolean}
        reason: {type: string, minLength: 10, maxLength: 1000}
    RuleChange:
      type: object
      additionalProperties: false
      required: [number, target_fpir, minors_fpir, reason, proposed_by, proposed_at, status]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        number: {type: integer, format: int64}
        target_fpir: {type: number, format: double}
        minors_fpir: {type: number, format: double}
        reason: {type: string}
        proposed_by: {type: string, description: 'The account.'}
        proposed_at: {type: string, format: date-time}
        status: {$ref: '#/components/schemas/FamilyChangeStatus'}
        reviewed_by: {type: string, description: 'Absent while it waits, and when it needed no second person.'}
        reviewed_at: {type: string, format: date-time}
        review: {type: string, description: 'The reason of the review.'}
    EntrySummary:
      type: object
      additionalProperties: false
      required: [id, category, action, status, revision, names, faces, specimen, review_by, expires_at, updated_at]
      properties:
        listed_again: {type: boolean, description: 'The entry has ended, and a later one stands for its person and case.'}
        source: {$ref: '#/components/schemas/EntrySource'}
        id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        category: {$ref: '#/components/schemas/Category'}
        action: {$ref: '#/components/schemas/Action'}
        status: {$ref: '#/components/schemas/EntryStatus'}
        revision: {type: integer, format: int64}
        names: {type: array, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        objects: {type: array, description: 'Only for an entry without names.', items: {$ref: '#/components/schemas/LinkedObject'}}
        faces: {type: integer, description: 'How many.'}
        specimen: {type: boolean}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        extensions: {type: integer, description: 'How often the entry was extended.'}
        updated_at: {type: string, format: date-time}
        matched: {type: array, description: 'The fields in which the words of a search by text were found, the most telling first.', items: {type: string}}
        limited: {$ref: '#/components/schemas/Limited'}
        indistinct: {type: boolean, description: 'The person could pass with a new passport and no question, unless two administrators have made the entry raise leads on its name alone.'}
        alerts: {$ref: '#/components/schemas/AlertCondition'}
        displaced: {type: boolean, description: 'The entry would raise leads more readily without partners'' entries and public lists.'}
        as_namesake: {type: boolean, description: 'Of an indistinct entry: while the list is short, its exact name still goes to the
          second line, as an `unsettled` namesake.'}
        relies_on_word: {type: boolean, description: 'The person goes free by naming other parents or another birthplace, like an honest
          namesake.'}
        case_reference: {type: string}
        person_id: {$ref: '#/components/schemas/EntryId'}
    AlertCounts:
      description: |
        The active entries by when they raise a lead. Only for accounts that may read entries, and only of
        owners whose entries the rules between services show the account in full.
      type: object
      additionalProperties: false
      required: [own, public_lists, partners, displaced, last_change, counted_at]
      properties:
        own: {$ref: '#/components/schemas/AlertTally'}
        public_lists: {$ref: '#/components/schemas/AlertTally'}
        partners: {$ref: '#/components/schemas/AlertTally'}
        unchanged: {$ref: '#/components/schemas/AlertTally'}
        displaced: {type: integer, description: 'Own entries that would raise leads more readily without partners'' entries and public lists.'}
        floor_over_budget:
          type: number
          format: double
          description: |
            The share of innocent travellers who are expected to have a listed name and its full date of birth. They are always
            referred. Present only if they alone exceed the false-lead budget.
        last_change: {type: integer, format: int64, description: 'When one of the own entries was last written, in Unix milliseconds; 0 without any.'}
        counted_at: {type: string, format: date-time}
    AlertTally:
      description: |
        How many entries have each `AlertCondition`. `own` are this country's, except those that were imported from another
        service's list (`source`), which are `public_lists`. `unchanged` is left out if it counts none.
      type: object
      additionalProperties: false
      required: [always, after_question, with_document, never]
      properties:
        always: {type: integer}
        after_question: {type: integer}
        with_document: {type: integer}
        never: {type: integer}
    AlertCondition:
      type: string
      description: |
        When the entry raises a lead for its own person, whose papers agree with it. `always`: by the papers, also
        with a new passport. `after_question`: once the officer has added the photo, parents or place of birth that
        Vigie asks for. `with_document`: only with a document that the entry lists. `never`: by no papers.
        It follows the list's size and make-up. A draft or suspended entry is judged as if it were active. It is left out
        for an entry that has ended, and for a reader who sees only a part of the entry.
      enum: [always, after_question, with_document, never]
    EntryList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/EntrySummary'}}
        next: {type: string, description: 'Pass as `cursor`; absent on the last page.'}
        names: {type: string, description: 'Of a search by name: the rules and the table of spelling families that it went by.'}
        text_index: {type: integer, format: int64, description: 'The raft index that a search by text saw.'}
        truncated: {type: boolean, description: 'A search by text found more entries than these.'}
        incomplete: {type: boolean, description: 'The search has reached a limit or had only names and case references, so `total` may be too low.'}
        total: {$ref: '#/components/schemas/Total'}
        changes: {$ref: '#/components/schemas/ListChanges'}
    ProvisionalList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProvisionalEntry'}}
    ProvisionalEntry:
      description: An entry that one node took while it had no quorum.
      type: object
      additionalProperties: false
      required: [entry, written_by, written_at, ends_at, matches]
      properties:
        entry: {$ref: '#/components/schemas/Entry'}
        written_by: {type: string, description: 'The id of the account.'}
        written_at: {type: string, format: date-time}
        ends_at: {type: string, format: date-time, description: 'When it stops matching. It is kept until a person decides.'}
        matches: {type: boolean, description: 'Whether it can appear in a lead now.'}
    PlannedChange:
      type: object
      additionalProperties: false
      properties:
        policy: {allOf: [{$ref: '#/components/schemas/SharingPolicy'}], x-go-type-skip-optional-pointer: false}
        search_rules: {$ref: '#/components/schemas/PlannedRules'}
        accept_rules: {type: integer, format: int64, minimum: 1, description: 'The number of proposed search rules.'}
        change_entries: {allOf: [{$ref: '#/components/schemas/SetChange'}], x-go-type-skip-optional-pointer: false}
        undo_import: {$ref: '#/components/schemas/BatchId'}
        undo_reports: {$ref: '#/components/schemas/BatchId'}
        erase: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/EntryId'}}
        erase_ended: {type: boolean}
        remove_partner: {$ref: '#/components/schemas/Country'}
        remove_post: {type: string, maxLength: 128}
        remove_member: {type: string, maxLength: 128, description: 'The name or id of a node.'}
        stolen: {type: string, maxLength: 128, description: 'The name of a node or post, or the id of a node.'}
        decide: {$ref: '#/components/schemas/PartnerDecisionInput'}
        replace_keys: {type: boolean}
        open_epoch: {type: boolean}
        resume_feed: {type: string, maxLength: 100, description: 'A country, or `post/NAME`.'}
        confirm_clock: {type: boolean, description: 'Confirm the date that the node''s clock shows.'}
        confirm_date: {type: string, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', description: 'Confirm this date.'}
        settings: {$ref: '#/components/schemas/SettingValues'}
        clear_webhook: {type: string, maxLength: 128}
        change_user: {$ref: '#/components/schemas/PlannedUserChange'}

    PlannedUserChange:
      description: What is absent stays as it is.
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Uuid'}
        disabled: {type: boolean}
        role: {$ref: '#/components/schemas/Role'}
        authority: {type: string, maxLength: 200}

    PlannedRules:
      type: object
      additionalProperties: false
      required: [target_fpir, minors_fpir]
      properties:
        target_fpir: {type: number, format: double, minimum: 0, maximum: 0.5}
        minors_fpir: {type: number, format: double, minimum: 0, maximum: 0.05}

    Cost:
      description: What a change takes out of use, or lets through. It is empty if the change costs nothing.
      type: object
      additionalProperties: false
      properties:
        effects: {type: array, items: {$ref: '#/components/schemas/CostEffect'}}
        stops: {type: array, description: 'Who waits or is held on that.', items: {$ref: '#/components/schemas/Stop'}}
        hidden_stops: {type: integer, description: 'How many more there are that the caller may not see.'}
        irreversible: {type: boolean, description: 'No operation takes the change back.'}
        incomplete: {type: boolean, description: 'The node could not count everything, so the cost may be higher.'}

    CostEffect:
      type: object
      additionalProperties: false
      required: [kind, count]
      properties:
        kind:
          type: string
          description: |
            What happens to `count` entries and reported documents. `unlisted`: they are no longer found. `listed`: they come into
            force. `other_action`: they ask for another measure. `corrected`: their identity changes, which voids confirmations.
            `unshared`: they leave a partner's list. `narrowed`: a partner or service sees less of them. `silenced`: their name and birth
            no longer raise a lead. `alerting`: these begin to. `faceless`: minors are no longer found by face. `erased`.

            The other kinds count other things. `machine`: nodes or posts that are locked out. `reported`: hit reports that go to a
            partner. `discarded`: a webhook's messages. `invitations`: posts' invitations that end. `halted`: a partner that gets
            nothing new until the offline key has signed. `keys`: the country's keys, which earlier backups then lack. `uncleared`:
            clearances that end, here or at a partner. `no_bureau`: a partner's hit reports need no more approval. `unasked`: actions of a
            partner that no longer wait for a decision. `no_partner`: new terms for a country that is no partner.
            `program`: API keys that are revoked. `less_safe`: a setting that leaves its safer value. `no_passkeys`: all passkeys stop
            working. `capped`: the search rules allow less than the new `match.target_fpir`.
        count: {type: integer}
        recipient: {type: string, description: 'That partner, service or setting, or the label of those keys.'}

    Inventory:
      type: object
      additionalProperties: false
      required: [accounts, by_legal_basis, by_age, policy]
      properties:
        accounts: {type: object, description: 'The enabled accounts of each role.', additionalProperties: {type: integer}}
        by_legal_basis:
          type: object
          description: This country's stored entries. A basis of fewer than five might name a case, and is counted under the empty key.
          additionalProperties: {type: integer}
        by_age: {type: array, description: 'The same entries, by the whole years since they were made.', items: {type: integer}}
        programs: {type: array, items: {$ref: '#/components/schemas/InventoryRecipient'}}
        posts: {type: array, items: {$ref: '#/components/schemas/InventoryRecipient'}}
        partners: {type: array, items: {$ref: '#/components/schemas/InventoryRecipient'}}
        policy: {$ref: '#/components/schemas/SharingPolicy'}
        policy_decider: {type: string, description: 'The name of the person who decided the policy. Absent if it was no account.'}

    InventoryRecipient:
      description: A program with a valid API key, an edge post or a partner.
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
        place: {type: string, description: 'The post of a program, or the country of a partner.'}
        role: {type: string}
        removed: {type: boolean}
        sent: {type: integer, format: int64, description: 'The items that it gets.'}
        received_entries: {type: integer, format: int64}
        received_reports: {type: integer, format: int64}

    ErasureInput:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        records: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/EntryId'}}
        ended: {type: boolean, description: 'Erase all items that ended longer ago than `retention.ended`. Use it instead of `records`.'}
        reason: {type: string, minLength: 3, maxLength: 200}
    ErasureReport:
      type: object
      additionalProperties: false
      required: [erased, refused]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        erased: {type: integer}
        refused: {type: array, items: {$ref: '#/components/schemas/ErasureRefusal'}}
    ErasureRefusal:
      type: object
      additionalProperties: false
      required: [record, code, detail]
      properties:
        record: {$ref: '#/components/schemas/EntryId'}
        code: {type: string}
        detail: {type: string}
    EntryChangeList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        other_listings:
          description: On the last page, the changes of the entries under which the person was listed in this case before, or is now.
          type: array
          items: {$ref: '#/components/schemas/EntryChange'}
        items: {type: array, items: {$ref: '#/components/schemas/EntryChange'}}
        next: {type: string, description: 'Pass as `cursor`; absent on the last page.'}
    EntryChange:
      type: object
      additionalProperties: false
      required: [revision, operation, at, by, fields]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64, description: 'The one that the change made.'}
        operation: {type: string, enum: [create, replace, patch, withdraw, face_add, face_remove, undo, merge, alert_propose, alert_approve, alert_withdraw], description: '`undo` took an import back; `alert_…` are the steps of an `alert_override`.'}
        at: {type: string, format: date-time}
        by: {type: string, description: 'The id of the account or API key.'}
        by_login: {type: string}
        reason: {type: string}
        batch: {type: string, description: 'The import that the change belongs to.'}
        fields: {type: array, description: 'Empty for a new entry.', items: {$ref: '#/components/schemas/FieldChange'}}
    FieldChange:
      description: A field of `EntryInput` with both values; without one where there was none. `faces` holds the ids of the photos, `alert_override` its state.
      type: object
      additionalProperties: false
      required: [field]
      properties:
        field: {type: string}
        before: {}
        after: {}
    ErasureList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Erasure'}}
        next: {type: string, description: 'Pass as `cursor`; absent on the last page.'}
    Erasure:
      type: object
      additionalProperties: false
      required: [record, kind, erased_at, erased_by, reason, index, revision, traces_on]
      properties:
        record: {$ref: '#/components/schemas/EntryId'}
        kind: {type: string, enum: [entry, report]}
        erased_at: {type: string, format: date-time}
        erased_by: {type: string, description: 'The id of the account, or `node` when its time was over.'}
        erased_by_name: {type: string, description: 'In a list, the login or label of `erased_by`, if it is known.'}
        reason: {type: string}
        index: {type: integer, format: int64, description: 'The raft index of the erasure.'}
        revision: {type: integer, format: int64, description: 'The last one that the item had.'}
        posts: {type: array, description: 'Edge posts that have not confirmed that it is gone.', items: {type: string}}
        partners: {type: array, description: 'Partners that have not. A partner confirms for its list, not for its posts or hits.',
          items: {type: string}}
        hits: {type: array, description: 'Up to 100 records here that still hold its extract or their traveller.', items: {type: string}}
        hits_abroad: {type: array, description: 'Up to 100 hits that partners have reported. Each keeps its extract and its traveller there.',
          items: {type: string}}
        shared: {type: boolean, description: 'A partner had it. Its posts drop it at their next contact, of which this country learns nothing.'}
        traces_on: {type: array, description: 'Nodes whose log, snapshots or history may still hold it; empty once it has left all.', items: {type: string}}
    FaceSearchInput:
      type: object
      additionalProperties: false
      required: ['on', reason]
      properties:
        'on': {type: boolean}
        reason: {type: string, minLength: 3, maxLength: 200}
    FaceSearch:
      description: The last decision on face search; absent while there was none, and it is on.
      type: object
      additionalProperties: false
      properties:
        'on': {type: boolean}
        since: {type: string, format: date-time}
        by: {type: string, description: 'The id of the account.'}
        reason: {type: string}
    EntrySearch:
      description: One of `q`, `text` and `words`.
      type: object
      additionalProperties: false
      required: [purpose, reason]
      properties:
        q: {type: string, minLength: 2, maxLength: 200, description: 'A name, in any spelling.'}
        text: {type: string, minLength: 2, maxLength: 500, description: 'Words that are written in an entry; see the operation.'}
        purpose: {$ref: '#/components/schemas/Purpose'}
        reason: {type: string, description: 'Why this person is searched now; kept in the audit log.', minLength: 3, maxLength: 500, pattern: '\S'}
        status: {$ref: '#/components/schemas/EntryStatus'}
        category: {$ref: '#/components/schemas/Category'}
        limit: {type: integer, minimum: 1, maximum: 500, description: 'The default is 100.'}
        words: {type: string, minLength: 2, maxLength: 200, description: 'Finds what `text` finds, other spellings of a name, and an id by its last six characters. While
          the text index is built, what is found among names and case references comes at once, as `incomplete`. If that is nothing, the
          search waits for the index.'}
        sort: {$ref: '#/components/schemas/EntrySort'}
        offset: {type: integer, minimum: 0, maximum: 100000000}
        ending_within: {type: integer, minimum: 0, maximum: 3660}
        review_within: {type: integer, minimum: 0, maximum: 3660}
        indistinct: {type: boolean}
        displaced: {type: boolean}
        origin: {$ref: '#/components/schemas/Country'}
        per_person: {type: boolean, description: 'As in `listEntries`.'}
        case: {$ref: '#/components/schemas/CaseFilter'}
        batch: {$ref: '#/components/schemas/BatchId'}
        source: {type: string, pattern: '^(un|ftm|nist)$'}
    ImpactRequest:
      type: object
      additionalProperties: false
      required: [purpose, reason]
      properties:
        purpose: {$ref: '#/components/schemas/Purpose'}
        reason: {type: string, description: 'Why this person is searched now; kept in the audit log.', minLength: 3, maxLength: 500, pattern: '\S'}
        travellers_per_day: {type: number, format: double, minimum: 1, maximum: 1000000000, description: 'Searches a day at all posts together; absent means as the node is configured.'}
    Impact:
      type: object
      additionalProperties: false
      required: [query_id, notice, entry_id, revision, status, faces, operating_point, travellers_per_day, alerts_per_day, typical_alerts_per_day, population, alike, duplicates, stamp, models, truncated]
      properties:
        query_id: {type: string, description: 'Ties the answer to its audit event.'}
        notice: {type: string}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        status: {$ref: '#/components/schemas/EntryStatus'}
        faces: {type: array, items: {$ref: '#/components/schemas/FaceImpact'}}
        operating_point: {$ref: '#/components/schemas/OperatingPoint'}
        second_operating_point: {$ref: '#/components/schemas/SecondPoint'}
        travellers_per_day: {type: number, format: double}
        alerts_per_day: {type: number, format: double, description: 'Strangers a day to whom a face of this entry is expected to be shown.'}
        typical_alerts_per_day: {type: number, format: double, description: 'The same for as many typical faces.'}
        population: {$ref: '#/components/schemas/PopulationImpact'}
        alike: {type: array, description: 'Active entries like this one, the most alike first.', items: {$ref: '#/components/schemas/Candidate'}}
        duplicates: {type: array, description: 'Those of `alike` that are likely to be the same person.', items: {$ref: '#/components/schemas/EntryId'}}
        stamp: {$ref: '#/components/schemas/Stamp'}
        models: {$ref: '#/components/schemas/StringMap'}
        truncated: {type: boolean, description: 'There are more entries like it.'}
        alerts: {$ref: '#/components/schemas/AlertCondition'}
        displaced: {type: boolean, description: 'The entry would raise leads more readily without partners'' entries and public lists.'}
        as_namesake: {type: boolean, description: 'Of an indistinct entry: while the list is short, its exact name still goes to the
          second line, as an `unsettled` namesake.'}
        relies_on_word: {type: boolean, description: 'The person goes free by naming other parents or another birthplace, like an honest
          namesake.'}
        indistinct: {type: boolean, description: 'The person could pass with a new passport and no question, unless two administrators have made the entry raise leads on its name alone.'}
        to_add: {type: array, description: 'With `indistinct`: what would single the person out, the most telling first.', items: {$ref: '#/components/schemas/Settle'}}
        name_alerts_per_day: {type: number, format: double, description: 'Strangers a day who are expected to bear the entry''s name, with no date of birth that contradicts it: its false leads if it raises leads on the name alone.'}
    PopulationImpact:
      description: The result of comparing the entry with a population of volunteers.
      type: object
      additionalProperties: false
      required: [state, detail, groups]
      properties:
        state:
          type: string
          enum: [none, unreadable, other_model, no_face, replayed]
          description: |
            `none`: this node holds no population. `unreadable`: its file can't be
            used; see the node's log. `other_model`: its templates are another
            model's. `no_face`: the entry has no face that can be compared, or is
            about a minor whom no search shows by face.
            `replayed`: the counts are measured.
        detail: {type: string, description: 'What that means, and what to do.'}
        digest: {type: string, description: 'SHA-256 of the content of the population; it names it.'}
        created_at: {type: string, format: date-time}
        model: {type: string, description: 'Encoder and recipe of its templates.'}
        basis: {type: string, description: 'The legal basis for storing these people''s data, as the population''s author wrote it.'}
        groups: {type: array, description: 'By name; empty unless `replayed`.', items: {$ref: '#/components/schemas/GroupImpact'}}
        all: {$ref: '#/components/schemas/GroupImpact'}
    GroupImpact:
      type: object
      additionalProperties: false
      required: [name, persons, photos, shown, may_be_this_person, rate, rate_low, rate_high, alerts_per_day, alerts_per_day_low, alerts_per_day_high]
      properties:
        name: {type: string}
        persons: {type: integer}
        photos: {type: integer}
        shown: {type: integer, description: 'Persons of whom a photo reaches the threshold; each once.'}
        may_be_this_person: {type: integer, description: 'Those of `shown` whose score is as strong as the calibration can say: the listed person, or somebody whom no face comparison tells from them. Who is never said.'}
        rate: {type: number, format: double, description: '`shown` over `persons`.'}
        rate_low: {type: number, format: double, description: 'The exact 95 % interval (Clopper and Pearson).'}
        rate_high: {type: number, format: double}
        alerts_per_day: {type: number, format: double, description: 'At `travellers_per_day` travellers like this group.'}
        alerts_per_day_low: {type: number, format: double}
        alerts_per_day_high: {type: number, format: double}
    FaceImpact:
      type: object
      additionalProperties: false
      required: [face_id, comparable, fmr, typical_fmr]
      properties:
        face_id: {type: string}
        comparable: {type: boolean, description: 'It has a template of the model that is compared.'}
        fmr: {type: number, format: double, description: 'Expected share of strangers that reach the threshold with this face.'}
        typical_fmr: {type: number, format: double, description: 'The same for a typical face.'}
    EntryWritten:
      type: object
      additionalProperties: false
      required: [id, revision, index, replayed]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        index: {type: integer, format: int64, description: 'Pass as `min_index` to read this write.'}
        replayed: {type: boolean}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
        other_warrants: {type: array, items: {$ref: '#/components/schemas/OtherWarrant'}}
        successor: {type: string, description: 'The id of the entry under which the person is still listed in this case.'}
    OtherWarrant:
      description: A linked entry that has not ended, and whose identity the caller may see.
      type: object
      additionalProperties: false
      required: [entry_id, origin, action, status, expires_at]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        action: {$ref: '#/components/schemas/Action'}
        status: {$ref: '#/components/schemas/EntryStatus'}
        case_reference: {type: string}
        expires_at: {type: string, format: date-time}
    Warning:
      description: Something to look at in what was written all the same.
      type: object
      additionalProperties: false
      required: [pointer, code, detail]
      properties:
        pointer: {type: string, description: 'The part of the request that it is about.'}
        code: {type: string, description: '`minor`: the person is a minor. `already_ended`: the end date has passed. `may_have_expired`: it has by a clock in doubt. `low_quality_reference`: the photo finds its person less often. `picture_only`: it is kept, but never searched. `face_unlike_others`: the photo does not look like the entry''s others. `sensitive_words`: the text may speak of the person''s ethnicity, religion, politics or health. `likely_duplicate`: another entry has nearly this name and the same date of birth. `person_stopped`: the change is to the identity of somebody who waits, is held or was handed over. `still_listed`: another entry has this person and case. `decision_kept`: a person has entered another value, which stays. `ending_corrected`: the entry had ended before. `list_row`: the next edition of its list may end the entry again. `linked`: an import links the entry with another warrant. `link_offered`: another entry has its document, and is not linked. `rows_differ`: a merged entry keeps this value, which a row outside the file may still state. `letters_changed`: a wrong encoding has changed the name''s letters. `indistinct`: the person could pass with a new passport and no question; the detail says what to add. `alert_override_ended`: the names changed, so the entry no longer raises leads on its name alone.'}
        detail: {type: string}
    FaceWritten:
      type: object
      additionalProperties: false
      required: [id, revision, index, replayed, face]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        index: {type: integer, format: int64}
        replayed: {type: boolean}
        face: {$ref: '#/components/schemas/Face'}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
    ReasonInput:
      description: Only the withdrawal of an entry reads `kind`.
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 3, maxLength: 500, pattern: '\S'}
        kind: {$ref: '#/components/schemas/EndKind'}

    DateOrder: {type: string, description: 'Whether 03/04/1984 has the day or the month first.', enum: [day_first, month_first]}

    ListRequest:
      type: object
      additionalProperties: false
      required: [file]
      properties:
        file: {type: string, format: byte}
        file_name: {type: string, maxLength: 255, description: 'Is read like a title: a name that speaks of victims raises a question.'}
        kind: {type: string, enum: [entries, documents], description: 'Default `entries`.'}
        set: {$ref: '#/components/schemas/ListSettings'}
        columns: {$ref: '#/components/schemas/ListSettings'}
        values: {$ref: '#/components/schemas/ListSettings'}
        sheet: {type: string, maxLength: 200, description: 'The sheet to read, where several hold a list.'}
        date_order: {$ref: '#/components/schemas/DateOrder'}
        only:
          description: Chooses the persons of another service's list by patterns for their ids, such as `LYi.02*`.
          type: array
          maxItems: 200
          items: {type: string, maxLength: 200}
        all: {type: boolean, description: 'Takes every person of such a list.'}
        all_sheets: {type: boolean, description: 'Reads every sheet that holds a list and is not hidden.'}
        source: {type: string, maxLength: 200, description: 'The office''s list of which the file is an edition. By default, the node proposes one.'}
        partial: {type: boolean, description: 'The file holds only some persons of the list, so nobody is gone by being absent.'}
        forget: {type: boolean, description: 'Reads the file without what `source` remembers.'}
        refused:
          description: The lines that a dry run or a write has rejected. The `settings` note them as left to decide.
          type: array
          maxItems: 200000
          items: {type: integer}
        wanted:
          description: Answers `holds` by their ids. True lists the persons, and false leaves them out.
          type: object
          maxProperties: 10000
          additionalProperties: {type: boolean}
        photo_files:
          description: The paths of the photo files that the caller has. Each line's `photo_files` are among them.
          type: array
          maxItems: 200000
          items: {type: string, maxLength: 1000}
        rejected:
          description: Asks for `rejected_rows` in place of `lines`, with these reasons.
          type: array
          maxItems: 100000
          items: {$ref: '#/components/schemas/ListProblem'}

    ListSettings:
      description: |
        As the flags of `vigie import file`. `set` supplies fields for the lines that lack them. `columns` gives a column,
        by its header or its number, one of the `fields`. `values` says what a cell means, such as `NIG` for `NER`.
      type: object
      maxProperties: 256
      additionalProperties: {type: string, maxLength: 4000}

    ListProblem:
      type: object
      additionalProperties: false
      required: [line, detail]
      properties:
        line: {type: integer, minimum: 0, description: '0 for what concerns the whole file.'}
        field: {type: string, maxLength: 200, description: 'The header of a column, or a JSON pointer into the entry.'}
        code: {type: string, maxLength: 64}
        detail: {type: string, maxLength: 1000}
        cell: {type: string, maxLength: 200, description: 'The text of a cell whose word is unknown or ambiguous, as a key for `values`.'}

    ListColumn:
      type: object
      additionalProperties: false
      required: [column, header, field]
      properties:
        column: {type: integer, description: 'From 1.'}
        header: {type: string}
        field: {type: string, description: 'One of `fields`, or `row_counter`.'}
        kept: {type: boolean, description: 'The field is `unused`, and the cells are kept among the facts.'}
        date_order: {type: string, description: '`day_first`, `month_first` or `year_first`, where it matters and is settled.'}
        date_order_by: {type: string, description: 'What settled it: `option`, `values`, `header`, `other_columns`, `language`; or `open`.'}

    ListLine:
      description: |
        A line that can be written, with `entry`, `review` or `report`. Pictures in the file are the entry's `faces`. Send
        `source` on with it, and `id`, `revision` and `update`, which it may have when it updates an entry. Send `fields` on with a `report`.
      type: object
      additionalProperties: false
      required: [line]
      properties:
        line: {type: integer}
        id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        source: {$ref: '#/components/schemas/EntrySource'}
        entry: {$ref: '#/components/schemas/EntryInput'}
        report: {$ref: '#/components/schemas/ReportInput'}
        fields: {$ref: '#/components/schemas/ReportFields'}
        update: {$ref: '#/components/schemas/LineUpdate'}
        review: {$ref: '#/components/schemas/LineReview'}
        photo_files: {type: array, description: 'For the caller to add to `faces`.', items: {type: string}}

    ListReading:
      type: object
      additionalProperties: false
      required: [columns, fields, count, lines, problems, warnings, skipped]
      properties:
        format: {type: string}
        encoding: {type: string}
        separator: {type: string}
        sheets: {type: array, description: 'The sheets that have the headers of a list.', items: {type: string}}
        columns: {type: array, items: {$ref: '#/components/schemas/ListColumn'}}
        fields: {type: array, description: 'What a column can be read as.', items: {type: string}}
        question: {$ref: '#/components/schemas/ListProblem'}
        missing: {type: array, description: 'With the question `fields_missing`: what `set` must give.', items: {type: string}}
        count: {type: integer, description: 'The persons or documents of the file, with those that have problems.'}
        lines: {type: array, items: {$ref: '#/components/schemas/ListLine'}}
        problems: {type: array, description: 'Of the lines that are not in `lines`.', items: {$ref: '#/components/schemas/ListProblem'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/ListProblem'}}
        skipped: {type: array, description: 'Titles and footers.', items: {$ref: '#/components/schemas/ListProblem'}}
        unchosen: {type: integer, description: 'The persons of another service''s list that `only` leaves out.'}
        gone:
          description: Entries whose persons that list no longer has. Nothing withdraws them by itself.
          type: array
          items: {$ref: '#/components/schemas/GoneEntry'}
        withdrawal: {$ref: '#/components/schemas/WithdrawalPlan'}
        source: {type: string, description: 'The name under which `settings` are to be remembered.'}
        proposal: {$ref: '#/components/schemas/ListProposal'}
        recalled: {$ref: '#/components/schemas/SourceSettings'}
        settings: {$ref: '#/components/schemas/SourceSettings'}
        plan: {type: array, description: 'Each person as read, beside the source row.', items: {$ref: '#/components/schemas/PlanStep'}}
        holds: {type: array, description: 'Their lines have the problem `held`.', items: {$ref: '#/components/schemas/ListHold'}}
        sources: {type: array, description: 'The names of the caller''s lists that have editions.', items: {type: string}}
        stale: {type: boolean, description: 'The node is cut off, so the plan may be out of date.'}
        rejected_rows: {type: string, format: byte, description: 'A workbook (xlsx) of the `rejected` rows of a table, with their reasons.'}

    TypedValues:
      type: object
      additionalProperties: false
      required: [values]
      properties:
        date_order: {$ref: '#/components/schemas/DateOrder'}
        values: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/TypedValue'}}

    TypedValue:
      type: object
      additionalProperties: false
      required: [kind, text]
      properties:
        kind: {type: string, enum: [birth, past_date, future_date, countries, document_number]}
        text: {type: string, maxLength: 400}

    ValueReadings:
      type: object
      additionalProperties: false
      required: [values]
      properties:
        values: {type: array, items: {$ref: '#/components/schemas/ValueReading'}}

    ValueReading:
      description: Has the field of the text's kind, or a `problem`. It is empty for a text such as "néant". A number has a `document_type` where a label such as "CNI" names one.
      type: object
      additionalProperties: false
      properties:
        birth: {$ref: '#/components/schemas/Birth'}
        date: {$ref: '#/components/schemas/PartialDate'}
        countries: {type: array, items: {$ref: '#/components/schemas/Country'}}
        document_number: {type: string}
        document_type: {$ref: '#/components/schemas/DocumentType'}
        problem: {$ref: '#/components/schemas/FieldProblem'}

    ImportRequest:
      type: object
      additionalProperties: false
      required: [lines]
      properties:
        label: {type: string, maxLength: 200}
        lines: {type: array, minItems: 1, maxItems: 256, items: {$ref: '#/components/schemas/ImportLine'}}
    ImportLine:
      type: object
      additionalProperties: false
      description: Has `entry`, or `review` with `id` and `revision`.
      required: [line]
      properties:
        line: {type: integer, minimum: 1, description: 'The line of the source file.'}
        id: {$ref: '#/components/schemas/EntryId'}
        revision:
          description: The revision that was exported. The line changes what differs from it, unless that was changed since too.
          type: integer
          format: int64
          minimum: 0
        update: {$ref: '#/components/schemas/LineUpdate'}
        review: {$ref: '#/components/schemas/LineReview'}
        entry: {$ref: '#/components/schemas/EntryInput'}
        source: {$ref: '#/components/schemas/EntrySource'}
        reference: {$ref: '#/components/schemas/Reference'}
    EntrySource:
      description: |
        The item of another service's list that an entry was imported from. A line of an import that has a `source`
        and the `id` of an entry updates who the person is: names, births, sex, nationalities, documents, parents and
        facts. What administrators decided stays, except that a draft becomes active if the line is; photos are added
        only to an entry without any.
      type: object
      additionalProperties: false
      required: [format, id]
      properties:
        format: {type: string, enum: [un, ftm, nist, office], description: 'With `office`, `id` is the name of an office''s own list.'}
        list: {type: string, maxLength: 200, description: 'The sanctions regime or dataset.'}
        id: {type: string, minLength: 1, maxLength: 200}
    SetChange:
      description: Has an `act`, one of the lists of countries, or `review_by`.
      type: object
      additionalProperties: false
      required: [filter, reason]
      properties:
        filter: {$ref: '#/components/schemas/SetFilter'}
        act: {type: string, pattern: '^(end|relist|undo)$'}
        kind: {$ref: '#/components/schemas/EndKind'}
        confirm_gone: {type: integer, minimum: 0, description: 'How many a filter ends, if that is over a fifth of your service''s entries.'}
        expires_at: {type: string, format: date-time, description: 'For `relist`. An entry whose end has passed needs it.'}
        clear_releasable_to: {type: boolean, description: 'Removes every country, before any are added.'}
        add_releasable_to: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Country'}}
        remove_releasable_to: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Country'}}
        review_by: {type: string, format: date-time}
        extension_assessment: {type: string, maxLength: 500, description: 'It is kept with each entry whose review it postpones.'}
        reason: {type: string, minLength: 3, maxLength: 500, pattern: '\S'}
        after: {$ref: '#/components/schemas/EntryId'}
        entries:
          description: Only these entries.
          type: array
          minItems: 1
          maxItems: 1000
          items: {$ref: '#/components/schemas/EntryId'}
          x-go-type-skip-optional-pointer: false
        names: {type: integer, minimum: 0, maximum: 256, description: 'How many results of a dry run get a name, rejected ones first.'}
    ListChanges:
      description: Each item is as it stands now, and may come twice.
      type: object
      additionalProperties: false
      required: [entries, erased, hits, cursor, more]
      x-go-type-skip-optional-pointer: false
      properties:
        entries: {type: array, description: 'Those that were written or have expired.', items: {$ref: '#/components/schemas/Entry'}}
        erased: {type: array, items: {$ref: '#/components/schemas/EntryId'}}
        hits: {type: array, items: {$ref: '#/components/schemas/ListHit'}}
        cursor: {type: string, description: 'Pass as `since`, to any node, once the items are stored.'}
        more: {type: boolean, description: 'Ask again at once.'}
    ListHit:
      description: What people made of a lead on one of your entries, here or abroad. Only the verdict `confirmed` is a hit.
      type: object
      additionalProperties: false
      required: [id, entry_id, verdict, country, at]
      properties:
        id: {type: string}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        references: {type: array, items: {$ref: '#/components/schemas/Reference'}}
        verdict: {$ref: '#/components/schemas/Verdict'}
        measure: {$ref: '#/components/schemas/Measure'}
        escaped: {type: boolean, description: 'The release was an escape.'}
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        replaces: {type: array, description: 'The ids of other items that have turned out to be this same stop.', items: {type: string}}
        country: {$ref: '#/components/schemas/Country'}
        post: {type: string}
        ticket: {type: string}
        at: {type: string, format: date-time, description: 'The last change.'}
    TravellerCounts:
      description: |
        Counts stops, so that a traveller with two leads counts once. Exercises and discreet leads are left out. It is absent
        if all counts are 0, and with `travellers_unknown`.
      type: object
      additionalProperties: false
      required: [referred, cleared, hits, arrests]
      properties:
        referred: {type: integer, format: int64}
        cleared: {type: integer, format: int64, description: 'Every lead was about somebody else.'}
        hits: {type: integer, format: int64}
        arrests: {type: integer, format: int64}
    SetFilter:
      description: As the parameters of `GET /v1/entries`. An empty filter takes every entry.
      type: object
      additionalProperties: false
      properties:
        status: {$ref: '#/components/schemas/EntryStatus'}
        category: {$ref: '#/components/schemas/Category'}
        ending_within: {type: integer, minimum: 0, maximum: 3660}
        review_within: {type: integer, minimum: 0, maximum: 3660}
        case: {$ref: '#/components/schemas/CaseFilter'}
        batch: {$ref: '#/components/schemas/BatchId'}
        source: {type: string, pattern: '^(un|ftm|nist)$'}
        indistinct: {type: boolean}
        displaced: {type: boolean}
        case_reference: {type: string, maxLength: 200, description: 'Only entries whose case reference begins with these characters.'}
    SetChangeReport:
      type: object
      additionalProperties: false
      required: [results]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        results: {type: array, items: {$ref: '#/components/schemas/SetChangeResult'}}
        next: {$ref: '#/components/schemas/EntryId'}
    SetChangeResult:
      type: object
      additionalProperties: false
      required: [entry_id, outcome, before, after]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        outcome: {type: string, enum: [changed, unchanged, rejected]}
        before: {$ref: '#/components/schemas/SetFields'}
        after: {$ref: '#/components/schemas/SetFields'}
        code: {type: string, description: 'Why it was rejected.'}
        errors: {type: array, items: {$ref: '#/components/schemas/FieldProblem'}}
        name: {type: string}
        case_reference: {type: string, description: 'It comes with `name`.'}
        successor: {type: string, description: 'The id of the new entry under which the person is listed again.'}
    SetFields:
      type: object
      additionalProperties: false
      required: [releasable_to, review_by]
      properties:
        status: {$ref: '#/components/schemas/EntryStatus'}
        releasable_to: {type: array, items: {$ref: '#/components/schemas/Country'}}
        review_by: {type: string, format: date-time}
    PlanStep:
      description: A row with the code of one of the caller's entries has the `names` and `births` that are stored.
      type: object
      additionalProperties: false
      required: [line, row, outcome]
      properties:
        line: {type: integer, description: 'The row, plus a multiple of 10,000,000 in further sheets and in blocks side by side.'}
        row: {type: integer}
        sheet: {type: string, description: 'Where several were read.'}
        cells: {type: array, items: {type: string}}
        outcome:
          description: '`add`, `update`, `unchanged`, `held`, `rejected` or `left_out`. The dry run has the last word on the first two.'
          type: string
        action: {$ref: '#/components/schemas/Action'}
        expires_at: {type: string, format: date-time, description: 'With `action`, what a new entry gets.'}
        warnings: {type: array, items: {$ref: '#/components/schemas/SafetyWarning'}}
        caveats: {type: array, items: {type: string}}
        names: {type: array, items: {$ref: '#/components/schemas/Name'}}
        births: {type: array, items: {$ref: '#/components/schemas/Birth'}}
        sex: {$ref: '#/components/schemas/Sex'}
        nationalities: {type: array, items: {$ref: '#/components/schemas/Country'}}
        documents: {type: array, items: {$ref: '#/components/schemas/Document'}}
        parents: {$ref: '#/components/schemas/Parents'}
        objects: {type: array, items: {$ref: '#/components/schemas/LinkedObject'}}
    ListHold:
      description: A doubt whether the persons of some lines are wanted.
      type: object
      additionalProperties: false
      required: [id, code, detail, lines]
      properties:
        id: {type: string}
        code: {type: string}
        column: {type: string}
        entry_id: {type: string, description: 'With `maybe_listed`, the entry whose person the line may be. The answer true to `id` updates it.'}
        entry_name: {type: string, description: 'The name in that entry.'}
        other_id: {type: string, description: 'With `maybe_listed`, the answer true to this id lists the line as somebody else.'}
        text: {type: string, description: 'The words of the file that raise it.'}
        detail: {type: string}
        lines: {type: array, items: {type: integer}}
    LineReview:
      description: Ends the entry, or keeps it. Without dates, its next review is in a year, and it lasts until then.
      type: object
      additionalProperties: false
      x-go-type-skip-optional-pointer: false
      required: [assessment]
      properties:
        assessment: {type: string, minLength: 1, maxLength: 4000}
        end: {$ref: '#/components/schemas/EndKind'}
        review_by: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        person: {$ref: '#/components/schemas/NamedPerson'}

    NamedPerson:
      description: |
        Whom a row or an entry is about. A line with a `revision` that names somebody else than its entry is rejected with
        `other_person`. In a review, these are the sheet's cells, and one that is empty or damaged is not compared.
      type: object
      additionalProperties: false
      x-go-type-skip-optional-pointer: false
      properties:
        name: {type: string, maxLength: 200}
        birth: {type: string, maxLength: 200}
        case_reference: {type: string, maxLength: 200}

    LineUpdate:
      description: Makes a line change only some fields of the entry with its `id`. Photos are added only to an entry without any.
      type: object
      additionalProperties: false
      x-go-type-skip-optional-pointer: false
      properties:
        fields:
          description: |
            Fields of `EntryInput`, or parts of them: `names.primary`, `names.alias`, `births.date`, `births.place`, `parents.father`,
            `parents.mother`, `documents.issuer`, `documents.` with a type, and `objects.` with a kind. After a leading `+`, the
            stored aliases, documents, objects or lines of the facts stay beside the line's.
          type: array
          maxItems: 64
          items: {type: string, maxLength: 32}
        fact_headers:
          description: With `+facts`, the stored lines that begin with one of these headers and " :" are replaced all the same.
          type: array
          maxItems: 256
          items: {type: string, maxLength: 200}
        revision: {type: integer, format: int64, minimum: 0, description: 'A change is refused if the entry has another by now.'}
        merged_rows: {type: integer, minimum: 0, description: 'The line says what all rows of a merged entry agree on; their number.'}
        compare_only: {type: boolean, description: 'A line that differs is rejected with `already_listed`.'}
        add_documents: {type: boolean, description: 'Keeps the stored documents beside those of the line.'}
    ListedPerson:
      type: object
      additionalProperties: false
      required: [line]
      properties:
        line: {type: integer, minimum: 1}
        name: {type: string, maxLength: 200}
        birth: {type: string, maxLength: 10}
        father: {type: string, maxLength: 200}
        mother: {type: string, maxLength: 200}
        documents: {type: array, maxItems: 20, items: {type: string, maxLength: 200}}
        case_reference: {type: string, maxLength: 200}
        own_case: {type: boolean, description: 'The file gives the reference; it is no default for all lines.'}
        state: {type: string, pattern: '^(closed|held|rejected)$', description: 'For a line that is not to be written.'}
        ending: {type: string, pattern: '^(executed|lifted|mistaken|expired)$', description: 'The kind that a closed or a held line states.'}
        answer:
          description: Answers `maybe_listed`. It is `other`, or the last 12 characters of the id of the person's entry.
          type: string
          maxLength: 12
        source_keys: {type: array, maxItems: 100, description: 'The ids in another service''s list.', items: {type: string, maxLength: 200}}
    RecognitionRequest:
      type: object
      additionalProperties: false
      properties:
        source: {type: string, maxLength: 200, description: 'The name of the office''s list of which the file is an edition.'}
        format:
          description: For another service's list. The answer then has only `merged`, and the matches that are `withdrawn`.
          type: string
          pattern: '^(un|ftm|nist)$'
        stem: {type: string, maxLength: 180, description: 'Asks for a `proposal` and nothing else. A new list is named after this.'}
        excerpt: {type: boolean, description: 'The file holds only part of the list, so nobody is gone by being absent.'}
        persons: {type: array, maxItems: 200000, items: {$ref: '#/components/schemas/ListedPerson'}}
    ListMatch:
      type: object
      additionalProperties: false
      required: [line, entry, revision, relation]
      properties:
        line: {type: integer}
        entry: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        name: {type: string, description: 'The name in the entry, unless that has ended.'}
        keeps_list: {type: boolean, description: 'The entry stays in another list, so send the line without a `source`.'}
        merged_rows: {type: integer, description: 'On one line of a merged entry whose rows are all in the file, their number.'}
        digest: {type: string, description: 'Of an entry that is still as imported, so that a row which repeats it need not be sent.'}
        relation:
          description: |
            `edition` where the line may update the entry, else `listed`, `withdrawn` or `merged`. A line of another case makes a new
            entry. It is `other_warrant` if it has a document of the entry, `other_case` if not, and `new_case` if that was withdrawn.
            A line is `maybe_listed`, and must wait for an `answer`, if it may be the person of an entry that has no row in the file.
            It is `namesake_in_case`, and makes a new entry, if it has the name and the case of an entry that has its own row.
            A closed or held line of a named list is `unwritten`: the match only says whose line it is.
          type: string
    Recognition:
      type: object
      additionalProperties: false
      properties:
        matches: {type: array, items: {$ref: '#/components/schemas/ListMatch'}}
        gone: {type: array, items: {$ref: '#/components/schemas/GoneEntry'}}
        sources: {type: array, description: 'The names of the caller''s lists that have editions.', items: {type: string}}
        stale: {type: boolean, description: 'The node is cut off, so the answer may be out of date.'}
        merged: {type: array, items: {$ref: '#/components/schemas/MergedSource'}}
        proposal: {$ref: '#/components/schemas/ListProposal'}

    ListProposal:
      description: The list of which a file is an edition, by its persons, or else a new list.
      type: object
      additionalProperties: false
      required: [name, common, size]
      properties:
        name: {type: string}
        common: {type: integer, description: 'How many of the list''s persons the file has.'}
        size: {type: integer, description: 'How many persons the list has, or 0 for a new list.'}
        partial: {type: boolean, description: 'The file only ends alerts, so nobody is gone by being absent.'}
    MergedSource:
      description: Where one part of a merged entry came from. A part that came from no list has no `source`.
      type: object
      additionalProperties: false
      required: [entry_id]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        source: {$ref: '#/components/schemas/EntrySource'}
    GoneEntry:
      type: object
      additionalProperties: false
      required: [entry_id, source]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        name: {type: string}
        birth: {type: string}
        reason: {type: string, description: '`absent`; `closed` where a line says so; `unsure` where a pending or unread line may be the person''s.'}
        kind: {$ref: '#/components/schemas/EndKind'}
        other_warrants: {type: array, x-go-type-skip-optional-pointer: false, items: {$ref: '#/components/schemas/OtherWarrant'}}
        merged: {type: boolean, description: 'The entry was merged. It is `unsure` while another row or list may want the person.'}
        lines: {type: array, description: 'With `unsure`, the first lines that may be the person''s.', items: {type: integer}}
        stated: {type: boolean, description: 'The person''s own row says that the search is over. Withdraw such an entry with the import.'}
        returned: {type: boolean, description: 'The entry came back after a restore without its source. It is `unsure`, since it may be of another list.'}
        source: {$ref: '#/components/schemas/EntrySource'}
    WithdrawalPlan:
      type: object
      additionalProperties: false
      required: [count, list_size, needs_confirmation]
      properties:
        count: {type: integer, description: 'Those of `gone` that are not `unsure`.'}
        list_size: {type: integer, description: 'The entries of the list before this edition.'}
        needs_confirmation: {type: boolean, description: 'More than two persons and more than a fifth of the list are gone.'}
    WithdrawalRequest:
      type: object
      additionalProperties: false
      required: [reason, entries]
      properties:
        reason: {type: string, minLength: 3, maxLength: 500, pattern: '\S'}
        entries: {type: array, minItems: 1, maxItems: 200000, items: {$ref: '#/components/schemas/WithdrawnEntry'}}
        list_size: {type: integer, minimum: 0, description: 'As the plan gives it. By default, all current entries of your service.'}
        confirm_gone: {type: integer, minimum: 0, description: 'How many a person has agreed to withdraw, where the plan needs that.'}
    WithdrawnEntry:
      type: object
      additionalProperties: false
      description: Has `entry_id` or `reference`.
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        kind: {$ref: '#/components/schemas/EndKind'}
        reference: {$ref: '#/components/schemas/Reference'}
    PastImportList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PastImport'}}
        unfinished: {type: array, items: {$ref: '#/components/schemas/UnfinishedImport'}}

    UnfinishedImport:
      description: |
        Finish it with `/v1/imports/{batch}/withdrawals`, with `settle` in `/v1/imports/{batch}/source`, or by importing the corrected file.
      type: object
      additionalProperties: false
      required: [source, batch, at, withdrawal]
      properties:
        source: {type: string, description: 'The name of the list. It is `#` for an export or another service''s list.'}
        batch: {type: string}
        label: {type: string}
        at: {type: string, format: date-time}
        gone: {type: array, description: 'Those who are still listed.', items: {$ref: '#/components/schemas/GoneEntry'}}
        withdrawal: {$ref: '#/components/schemas/WithdrawalPlan'}
        rows: {type: array, items: {$ref: '#/components/schemas/OpenRow'}}
        more_gone: {type: integer, description: 'How many more are gone. Importing the file again names them.'}
        more_rows: {type: integer}

    OpenRow:
      description: A row that waits for an answer or a correction. The node keeps nothing of what the row says.
      type: object
      additionalProperties: false
      required: [row]
      properties:
        row: {type: integer}
        pending: {type: boolean, description: 'It waits for an answer.'}
        code: {type: string, description: 'That of the question or the problem. A row that the node has rejected has none.'}
        field: {type: string}
    PastImport:
      type: object
      additionalProperties: false
      required: [batch, label, at, written, undone]
      properties:
        batch: {type: string}
        label: {type: string}
        documents: {type: boolean, description: 'The batch holds reported documents, not entries.'}
        at: {type: string, format: date-time}
        written: {type: integer, description: 'How many items it created or changed.'}
        undone: {type: integer, description: 'How many were taken back since.'}
    ListSource:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 200}
        settings: {$ref: '#/components/schemas/SourceSettings'}
        settle:
          description: Decides what the batch has left. With `gone` those persons stay listed, and with `rows` those rows stay unwritten.
          type: string
          pattern: '^(gone|rows)$'
    SourceSettings:
      description: |
        How the editions of a named list are read; see `ListRequest`. In a `ListReading`, `recalled` are the remembered settings that
        were used, and `settings` are those to remember next.
      type: object
      additionalProperties: false
      x-go-type-skip-optional-pointer: false
      properties:
        set: {type: object, maxProperties: 256, additionalProperties: {type: string, maxLength: 4000}}
        columns: {type: object, maxProperties: 256, additionalProperties: {type: string, maxLength: 4000}}
        values: {type: object, maxProperties: 256, additionalProperties: {type: string, maxLength: 4000}}
        date_order: {type: string, pattern: '^(day|month|year)_first$'}
        only: {type: array, maxItems: 200, items: {type: string, maxLength: 200}}
        all: {type: boolean}
        sheets: {type: array, maxItems: 200, items: {type: string, maxLength: 200}}
        all_sheets: {type: boolean}
        answers: {type: object, maxProperties: 2000, description: 'By digests of the questions.', additionalProperties: {type: boolean}}
        unfinished: {type: string, maxLength: 65536, description: 'What is left to decide, to be sent on as it is. `/v1/imports` shows it.'}
        headers_digest: {type: string, maxLength: 16}
        sheets_digest: {type: string, maxLength: 16}
    ImportReport:
      type: object
      additionalProperties: false
      required: [batch, dry_run, index, created, replaced, unchanged, rejected, results]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        batch: {$ref: '#/components/schemas/BatchId'}
        dry_run: {type: boolean}
        index: {type: integer, format: int64, description: 'Of the last command; 0 when nothing was written.'}
        created: {type: integer}
        replaced: {type: integer}
        unchanged: {type: integer}
        rejected: {type: integer}
        results: {type: array, items: {$ref: '#/components/schemas/ImportResult'}}
        names: {type: object, description: 'The names in the caller''s entries of which the results speak, by id.', additionalProperties: {type: string}}
    ImportResult:
      description: For a line with a `revision`, `person` is the stored one, if the entry is the caller's.
      type: object
      additionalProperties: false
      required: [line, outcome]
      properties:
        line: {type: integer}
        outcome: {type: string, enum: [created, replaced, unchanged, rejected]}
        id: {$ref: '#/components/schemas/EntryId'}
        revision: {type: integer, format: int64}
        code: {type: string, description: 'Why it was rejected.'}
        errors: {type: array, items: {$ref: '#/components/schemas/FieldProblem'}}
        changes: {type: array, description: 'How the line differs from its entry.', items: {$ref: '#/components/schemas/FieldChange'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
        successor: {type: string, description: 'The id of the entry under which the person is still listed in this case.'}
        person: {$ref: '#/components/schemas/NamedPerson'}
        instruction: {$ref: '#/components/schemas/LineInstruction'}

    LineInstruction:
      description: What officers read of a stored entry once the row of a list has updated it.
      type: object
      additionalProperties: false
      x-go-type-skip-optional-pointer: false
      required: [action, expires_at]
      properties:
        action: {$ref: '#/components/schemas/Action'}
        expires_at: {type: string, format: date-time}
        warnings: {type: array, items: {$ref: '#/components/schemas/SafetyWarning'}}
        caveats: {type: array, items: {type: string}}
    UndoReport:
      type: object
      additionalProperties: false
      required: [batch, index, undone, kept, replayed]
      properties:
        cost: {allOf: [{$ref: '#/components/schemas/Cost'}], x-go-type-skip-optional-pointer: false}
        batch: {$ref: '#/components/schemas/BatchId'}
        index: {type: integer, format: int64}
        undone: {type: integer}
        kept: {type: integer, description: 'Entries left alone because they were changed since.'}
        relisted: {type: integer, description: 'Those of `undone` that the batch had withdrawn.'}
        not_relisted: {type: integer, description: 'Those of `kept` that the batch had withdrawn: they were erased, or have a newer entry.'}
        replayed: {type: boolean}

    NodeRole: {type: string, enum: [voter, nonvoter]}
    Node:
      type: object
      additionalProperties: false
      required: [id, name, role, cluster_addr, api_addr]
      properties:
        id: {type: string}
        name: {type: string}
        role: {$ref: '#/components/schemas/NodeRole'}
        cluster_addr: {type: string}
        api_addr: {type: string}
    Member:
      type: object
      additionalProperties: false
      required: [id, name, role, voting, cluster_addr, api_addr]
      properties:
        id: {type: string}
        name: {type: string}
        role: {$ref: '#/components/schemas/NodeRole'}
        voting: {type: boolean, description: 'Whether it counts for the quorum now: a new voter does once it holds the list.'}
        cluster_addr: {type: string}
        api_addr: {type: string}
        reachable: {type: boolean, description: 'Absent when this node can''t know, not being the leader.'}
        lag: {type: integer, format: int64, description: 'Log entries behind the leader; absent when unknown.'}
        last_contact_ms: {type: integer, format: int64}
        list_age_ms: {type: integer, format: int64, description: 'How old the list of that node was when it last answered, and for how long it has been silent since; absent when it never did.'}
        calibration: {type: string, description: 'What the node compares faces with; absent when it did not say.'}
        diverged:
          type: boolean
          description: |
            True when the member's state hash differs from that of the node asked at
            the same raft index; for the node asked, from the majority's.
        disk: {$ref: '#/components/schemas/DiskState'}
        version: {type: string, description: 'The version that it runs; absent when it did not say.'}
        reader: {type: integer, description: 'The newest version of replicated commands that it reads; absent when it did not say.'}
        fetched_percent: {type: integer, minimum: 1, maximum: 100, description: 'How much of the whole state the node has received, while it fetches it: a new node, or one that was away for long. Absent otherwise.'}
        provisional: {type: integer, description: 'How many provisional entries wait there for a person; absent without any.'}
        clock_doubt: {$ref: '#/components/schemas/ClockDoubt'}
    ClusterStatus:
      type: object
      additionalProperties: false
      required: [node, state, term, commit_index, applied_index, version, origin, stamp, members, gallery, text]
      properties:
        tasks: {type: array, description: 'What the country needs a person for, as far as the caller may see it; the most urgent first.', items: {$ref: '#/components/schemas/Task'}}
        losses: {$ref: '#/components/schemas/Losses'}
        node: {$ref: '#/components/schemas/Node'}
        state: {type: string, description: '`leader`, `follower`, `candidate` or `stopped`.'}
        leader: {type: string, description: 'The id of the leader; absent when there is none.'}
        face_search: {$ref: '#/components/schemas/FaceSearch'}
        deadlines: {$ref: '#/components/schemas/Deadlines'}
        alerts: {$ref: '#/components/schemas/AlertCounts'}
        term: {type: integer, format: int64}
        commit_index: {type: integer, format: int64}
        applied_index: {type: integer, format: int64}
        version: {type: string}
        origin: {$ref: '#/components/schemas/Origin'}
        stamp: {$ref: '#/components/schemas/Stamp'}
        divergence:
          type: string
          description: 'Which states of nodes differ, and what to do; absent when all agree as far as is known.'
        clock: {type: string, description: 'What is wrong with the clock of the node that is asked, and what to do; absent when nothing is known against it.'}
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
        gallery: {$ref: '#/components/schemas/Gallery'}
        second_encoder: {$ref: '#/components/schemas/SecondEncoder'}
        text: {$ref: '#/components/schemas/TextIndex'}
        disk: {$ref: '#/components/schemas/Disk'}
        replication: {$ref: '#/components/schemas/Replication'}
        quorum: {$ref: '#/components/schemas/Quorum'}
        settings: {$ref: '#/components/schemas/Settings'}
        partners: {type: array, description: 'The lists received of partner countries; on an edge post also that of its home.', items: {$ref: '#/components/schemas/PartnerList'}}
        home: {$ref: '#/components/schemas/Home'}
        last_backup: {$ref: '#/components/schemas/LastBackup'}
        edge_posts: {$ref: '#/components/schemas/PostSummary'}
        retention_warning: {$ref: '#/components/schemas/Advice'}
        access_warnings: {type: array, description: 'For administrators: where the second factor is not set up, and keys that have outlived their makers.', items: {$ref: '#/components/schemas/Advice'}}
        setup_tasks: {type: array, description: 'What this node would not be set up with today, since others reach it: bare key files that nobody chose, or the weak face encoder alone.', items: {$ref: '#/components/schemas/Advice'}}
        key_files_warning: {type: string, description: 'Why whoever steals this machine or its disk can read the data, and what to do; absent when nothing is known against the key files.'}
        webhooks_set_aside: {type: integer, description: 'Messages that a webhook''s receiver refused, and that nobody has looked at.'}
        webhooks_disabled: {type: integer, description: 'Webhooks that get nothing, because their receiver said that it is gone.'}
        webhooks_failing: {type: integer, description: 'Webhooks whose receiver does not take its next message; nothing is lost meanwhile.'}
        exports:
          description: The exports of the last 30 days, newest first; for administrators and auditors.
          type: array
          items: {$ref: '#/components/schemas/ExportNotice'}
        thefts: {type: array, description: 'For administrators: the stolen machines with open tasks.', items: {$ref: '#/components/schemas/Theft'}}
        recovery_tasks: {type: array, description: 'For administrators: what a restore, a snapshot or a recovery has left to do, and the posts in quarantine.', items: {$ref: '#/components/schemas/TheftTask'}}
        service_flags: {type: array, description: 'For administrators: the services on which somebody must decide.', items: {$ref: '#/components/schemas/OfficeWarning'}}
        incidents: {type: array, description: 'Those whose clock runs: tell the data protection authority by then.', items: {$ref: '#/components/schemas/RunningCase'}}
        reader: {type: integer, description: 'The version of replicated commands that every node was able to read, and that may be written: what a new version of Vigie brings waits until all nodes run it. Older versions refuse the data from then on.'}
        outdated_partners: {type: array, description: 'The partners that get nothing, since they have not shown that they run 1.5.0 or later.', items: {type: string}}
        address_problem: {$ref: '#/components/schemas/Advice'} # The machine lacks an IP address that the node listens at.
        certificate_problem: {type: string, description: 'For administrators: what is wrong with the files of this node''s `api.certificate_file`, and the remedy.'}
        expiries: {type: array, description: 'The earliest first.', items: {$ref: '#/components/schemas/Expiry'}}
    Settings:
      description: What the settings in force mean for people. Durations are seconds.
      type: object
      additionalProperties: false
      required: [target_fpir, ended_s, traces_s, session_s, audit_s, unrecorded]
      properties:
        target_fpir: {type: number, format: double, description: 'The share of searches for people who are not listed that may show a face.'}
        ended_s: {type: integer, format: int64, description: 'How long after its end an item is erased; 0 for never.'}
        traces_s: {type: integer, format: int64, description: 'How much longer logs and snapshots may hold it.'}
        session_s: {type: integer, format: int64, description: 'How long a sign-in holds.'}
        audit_s: {type: integer, format: int64, description: 'How long audit events are kept.'}
        unrecorded: {type: boolean, description: 'Travellers are searched for also while the audit log can''t be written, and the searches recorded afterwards.'}
    EdgePostName: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'}
    EdgePostInput:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: '#/components/schemas/EdgePostName'}
        replace: {type: boolean, description: 'Invites a new machine for an existing post. The former one works until the new one joins.'}
        addresses: {type: array, minItems: 1, maxItems: 8, description: 'HOST:PORT of the nodes that the post can reach, with the port of `listen.partners`. Names are better than numbers: they can move. By default, those of the voters.', items: {type: string, minLength: 3, maxLength: 200}}
        phone: {$ref: '#/components/schemas/PostPhone'}
    PostPhone: {type: string, maxLength: 64, description: 'One or more phone numbers: digits, spaces and `+ ( ) . , / -`.'}
    EdgePostUpdate:
      type: object
      additionalProperties: false
      description: Give one of the two.
      properties:
        phone: {$ref: '#/components/schemas/PostPhone', x-go-type-skip-optional-pointer: false}
        hosts: {type: array, maxItems: 16, description: 'IP addresses and host names.', items: {type: string, maxLength: 253}}
    PostToCallList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PostToCall'}}
    PostToCall:
      type: object
      additionalProperties: false
      required: [name, lacks, cut_off]
      properties:
        name: {type: string}
        partner: {type: string, description: 'The service of a partner country, whose code is `name`. Absent for an edge post.'}
        phone: {type: string}
        asked_at: {type: string, format: date-time, description: 'The last contact.'}
        lacks: {type: boolean, description: 'It has not confirmed a withdrawal or a correction, so it may still stop that person.'}
        cut_off: {type: boolean, description: 'It is silent or refuses the list, so waiting does not help.'}
    PostProblem:
      type: object
      additionalProperties: false
      required: [code, detail, remedy]
      properties:
        code:
          type: string
          description: |
            The worst first: `lacks_withdrawal`, `older_version`, `silent`, `address`, `quarantine`, `unconfirmed`, `list_old`, `disk`, `clock`,
            `nobody_decides`, `unsent`, `provisional`, `models`, `one_factor`, `lacks_keys`, `host_refused`, `invitation_ended`.
            These are no trouble: `not_reported`, `late_findings`.
        detail: {type: string}
        remedy: {type: string}
        title: {$ref: '#/components/schemas/Advice'}
        advice: {$ref: '#/components/schemas/Advice'}
    PostReport:
      type: object
      description: What a post said of its machine at its last contact. Absent until it has reported.
      additionalProperties: false
      required: [release, model, calibration, disk, disk_free_percent, clock_ahead_s, unsent, provisional]
      properties:
        release: {type: string}
        model: {type: string, description: 'The face encoder.'}
        second_model: {type: string}
        calibration: {type: string}
        disk: {type: string, description: 'As `DiskState`.'}
        disk_free_percent: {type: integer}
        clock_ahead_s: {type: integer, format: int64, description: 'Negative if its clock is behind the home''s.'}
        unsent: {type: integer, format: int64, description: 'Verdicts, measures, discreet leads and overdue audit events that wait for the home.'}
        provisional: {type: integer, format: int64, description: 'Entries that only this post has.'}
    PostSummary:
      type: object
      description: For administrators of a home with edge posts.
      additionalProperties: false
      required: [total, unknown, troubled]
      properties:
        total: {type: integer, description: 'The posts that are invited or have joined.'}
        unknown: {type: integer, description: 'Those whose `condition` is `unknown`.'}
        troubled: {type: array, description: 'The worst first, without their accounts.', items: {$ref: '#/components/schemas/EdgePost'}}
    EdgePostInvitation:
      type: object
      additionalProperties: false
      required: [name, invitation, ends_at, index]
      properties:
        name: {type: string}
        invitation: {type: string, description: 'A credential: whoever has it first becomes the post.'}
        code: {$ref: '#/components/schemas/JoinCode'}
        addresses: {type: array, x-go-type-skip-optional-pointer: false, description: 'Where the post will call.', items: {type: string}}
        replaces: {$ref: '#/components/schemas/EdgePost'}
        ends_at: {type: string, format: date-time}
        index: {type: integer, format: int64}
    EdgePostList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/EdgePost'}}
    PostAccountInput:
      type: object
      additionalProperties: false
      required: [decides, disabled]
      properties:
        decides: {type: boolean}
        disabled: {type: boolean}
    PostAccount:
      description: An account or API key of an edge post.
      type: object
      additionalProperties: false
      required: [id, login, role, decides, disabled]
      properties:
        id: {type: string}
        login: {type: string, description: 'The login, or the label of a key.'}
        role: {$ref: '#/components/schemas/Role'}
        key: {type: boolean, description: 'It is an API key.'}
        closed: {type: boolean, description: 'The post itself has disabled or revoked it, or does not hold this member of staff.'}
        staff: {type: boolean, description: 'The home keeps this account. It is changed under `/v1/users`, with the same id.'}
        not_heard: {type: boolean, description: 'The post has not heard of the last change yet.'}
        renewed: {type: boolean, description: 'It has lost its appointment, because its password was renewed at the post.'}
        decides: {type: boolean, description: 'The home has appointed it to the second line.'}
        disabled: {type: boolean, description: 'The home has shut it out.'}
    EdgePost:
      type: object
      additionalProperties: false
      required: [name, state, added_by, added_at, records, size, verified_size]
      properties:
        name: {type: string}
        state: {type: string, enum: [invited, joined, removed]}
        added_by: {type: string}
        added_at: {type: string, format: date-time}
        invitation_ends_at: {type: string, format: date-time, description: 'Of an invited post.'}
        hosts: {type: array, x-go-type-skip-optional-pointer: false, description: "Where tablets trust it with the home's certificate authority.", items: {type: string}}
        refused_hosts: {type: array, x-go-type-skip-optional-pointer: false, description: "Its other hosts, at which they need the post's own.", items: {type: string}}
        joined_at: {type: string, format: date-time}
        removed_at: {type: string, format: date-time}
        records: {type: integer, format: int64, description: 'Entries and reported documents that it is shown, less those that it says it lacks.'}
        size: {type: integer, format: int64, description: 'Steps of the feed.'}
        verified_size: {type: integer, format: int64, description: 'Steps that the post had at its last contact, less one for each item that it lacks.'}
        lacks_keys: {type: boolean, description: 'The post has not taken the new keys of this cluster yet.'}
        late_findings: {type: integer, description: 'Verdicts and discreet leads that it sent after its removal. They are only in the audit log, as `late_finding`.'}
        unconfirmed: {type: boolean, description: 'Since a restore it gets no new items, until somebody confirms it.'}
        in_quarantine: {type: boolean, description: 'It refused the list at its last contact, so `records` and `verified_size` do not say what it holds.'}
        clock_in_doubt: {type: boolean, description: 'The post distrusted its own clock at its last contact.'}
        asked_at: {type: string, format: date-time, description: 'Its last contact with any node. For a linked post this is up to two minutes ago.'}
        phone: {type: string}
        list_current_at: {type: string, format: date-time, description: 'When it last had the whole list.'}
        condition: {type: string, description: '`trouble`, `unknown` if it has not reported enough, or `ok`. Absent for a removed post.'}
        problems: {type: array, x-go-type-skip-optional-pointer: false, items: {$ref: '#/components/schemas/PostProblem'}}
        report: {$ref: '#/components/schemas/PostReport'}
        home_addresses:
          type: string
          description: |
            Whether the post had the addresses of this country's card at its last contact: `known`, `missing`, or `unknown` if it has
            not said. Absent if the card has no addresses, or the post is not in service.
        missing_addresses: {type: array, x-go-type-skip-optional-pointer: false, items: {type: string}, description: 'Those that it lacked.'}
        deciders: {type: integer, x-go-type-skip-optional-pointer: false, description: 'The accounts that can decide there. Absent if it has reported no accounts.'}
        accounts:
          type: array
          description: Absent until the post has reported.
          x-go-type-skip-optional-pointer: false
          items: {$ref: '#/components/schemas/PostAccount'}
    HomeInput:
      type: object
      additionalProperties: false
      required: [addresses]
      properties:
        addresses: {type: array, minItems: 1, maxItems: 8, description: 'HOST:PORT of the home''s nodes, with the port of `listen.partners` there.', items: {type: string, minLength: 3, maxLength: 200}}
    Home:
      description: The cluster that this edge post follows.
      type: object
      additionalProperties: false
      required: [post, addresses, linked, removed]
      properties:
        post: {type: string, description: 'The name of this post there.'}
        addresses: {type: array, items: {type: string}}
        linked: {type: boolean, description: 'Whether it answered the last time that it was asked.'}
        outdated: {type: boolean, description: 'It runs a version older than 1.5.0, so the link counts as down and this post keeps its work.'}
        removed: {type: boolean, description: 'It has removed this post, whose list is deleted.'}
        unconfirmed: {type: boolean, description: 'It was restored, and sends no new items until somebody there confirms this post.'}
        supervisors: {type: integer, description: 'How many accounts the home has appointed to decide here.'}
        photos_held: {type: integer, description: 'The listed photos of which this post has a small copy.'}
        photos_missing: {type: integer, description: 'Those that it has not fetched yet.'}
    Quorum:
      description: How many voters the cluster can still lose, as this node sees it. No node is ever removed by itself, since one behind a cut link looks like a dead one.
      type: object
      additionalProperties: false
      required: [voters, answering, needed]
      properties:
        voters: {type: integer, description: 'Nodes that count for the quorum.'}
        answering: {type: integer, description: 'Those of them that answer this node, itself counted.'}
        needed: {type: integer, description: 'How many must, for a leader and for every write.'}
        silent: {type: array, items: {type: string}, description: 'The ids of voters that do not answer.'}
        dead: {type: array, items: {type: string}, description: 'The ids of those that have not answered for a day.'}
        advice: {type: string, description: 'What endangers the quorum, and what a person may do; absent when nothing does.'}
    Replication:
      description: How replication does on this node, counted since it started.
      type: object
      additionalProperties: false
      required: [elections, elections_won, leader_changes, leaderless_ms, commits, commit_p50_ms, commit_p99_ms, applied, apply_p50_ms, apply_p99_ms, apply_lag, snapshots, snapshot_failures, snapshots_received, blobs_wanted, blobs_fetched, blob_fetch_failures]
      properties:
        elections: {type: integer, format: int64, description: 'Elections that this node stood for.'}
        elections_won: {type: integer, format: int64}
        leader_changes: {type: integer, format: int64, description: 'Leaders that this node came to know.'}
        leader_since: {type: string, format: date-time, description: 'When it came to know the present leader; absent while it knows none.'}
        leaderless_ms: {type: integer, format: int64, description: 'For how long it knew no leader, in all.'}
        commits: {type: integer, format: int64, description: 'Writes that it committed as the leader.'}
        commit_p50_ms: {type: number, description: 'Of the last 256 of them, until applied on this node; 0 for none.'}
        commit_p99_ms: {type: number}
        applied: {type: integer, format: int64, description: 'Log entries applied.'}
        apply_p50_ms: {type: number, description: 'Of the last 256 batches of them: registry, its sync, all indexes.'}
        apply_p99_ms: {type: number}
        apply_lag: {type: integer, format: int64, description: 'Committed log entries that are not applied yet.'}
        snapshots: {type: integer, format: int64, description: 'Snapshots that it wrote.'}
        snapshot_failures: {type: integer, format: int64}
        snapshots_received: {type: integer, format: int64, description: 'Snapshots that it took over from another node.'}
        last_snapshot: {$ref: '#/components/schemas/Snapshot'}
        blobs_wanted: {type: integer, format: int64, description: 'Photos and other files that it has not fetched yet.'}
        blobs_fetched: {type: integer, format: int64}
        blob_fetch_failures: {type: integer, format: int64, description: 'Tries that failed.'}
    Snapshot:
      description: The last snapshot that this node wrote; absent when it wrote none since it started.
      type: object
      additionalProperties: false
      required: [index, at, took_ms, bytes]
      properties:
        index: {type: integer, format: int64, description: 'The raft index of its state.'}
        at: {type: string, format: date-time}
        took_ms: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
    DiskState: {type: string, description: 'The disk of a node. `slow`: syncs take long; `full`: too little is free for writes; `failing`: the kernel reports I/O errors; `hung`: a write does not come back; `corrupt`: something read back was not what had been written. Any but `healthy` makes the node leave leadership to others.', enum: [healthy, slow, full, failing, hung, corrupt]}
    Disk:
      description: The disk under the data folder of this node.
      type: object
      additionalProperties: false
      required: [state, since, free_bytes, size_bytes, reserve_bytes, sync_ms, errors]
      properties:
        state: {$ref: '#/components/schemas/DiskState'}
        problem: {type: string, description: 'What is wrong, for the operator; absent when nothing is.'}
        since: {type: string, format: date-time, description: 'When the state began.'}
        free_bytes: {type: integer, format: int64}
        size_bytes: {type: integer, format: int64}
        reserve_bytes: {type: integer, format: int64, description: 'What the reserve file holds back; 0 once a full disk released it.'}
        sync_ms: {type: number, description: 'The slowest of the last eight syncs, milliseconds.'}
        errors: {type: integer, format: int64, description: 'Writes that failed since the node started.'}
    SecondEncoder:
      description: The second face encoder of this node; absent when it runs with one. Its gallery holds the photos that both encoders have seen, `gallery` all others.
      type: object
      additionalProperties: false
      required: [recipe, model, licence, use, calibration, calibration_in_force, cohort, gallery]
      properties:
        recipe: {type: string, description: 'The id of its recipe.'}
        detector: {type: string, description: 'What finds the faces: `yunet`, or dlib''s `hog`.'}
        model: {type: string, description: 'What its templates are called.'}
        licence: {type: string, description: 'Under which terms its weights may be used, as the recipe says.'}
        use: {type: string, description: '`evaluation`: its training data is not documented; it is for measuring, not for decisions about people.', enum: [operation, evaluation]}
        calibration: {type: string, description: 'What this node compares scores of both encoders by.'}
        calibration_in_force: {type: string, description: 'What it should: another one while the gallery is projected anew after a decision, or when the node can''t follow it.'}
        cohort: {type: string, description: 'On whom that calibration was measured.'}
        gallery: {$ref: '#/components/schemas/Gallery'}
        reencoding: {$ref: '#/components/schemas/Reencoding'}
    Reencoding:
      description: |
        How far this node's second encoder has got with the faces of this country's entries that have not
        ended; absent at an edge post. Faces that are not `done` keep their templates and are found as before.
      type: object
      additionalProperties: false
      required: [state, total, done, pending, no_photo, missing, failed, other_encoder]
      properties:
        state:
          type: string
          description: |
            `on_request`: the encoder is for evaluation, and does not start by itself. The work waits while a member runs an
            older version (`upgrading`), while `face_search_off`, and while the node can't write or encode (`blocked`).
          enum: [working, done, on_request, upgrading, face_search_off, blocked]
        total: {type: integer, description: 'The sum of the other counts.'}
        done: {type: integer, description: 'Have the values of both encoders.'}
        pending: {type: integer, description: 'Are still to get them.'}
        no_photo: {type: integer, description: 'Were enrolled as templates.'}
        missing: {type: integer, description: 'No node that answers has the photo; it is asked for again every 15 minutes.'}
        failed: {type: integer, description: 'The photo does not give its template; `GET /v1/faces/check` tells why.'}
        other_encoder: {type: integer, description: 'Have the values of another second encoder.'}
    FaceCheck:
      type: object
      additionalProperties: false
      required: [checked, no_photo, items]
      properties:
        checked: {type: integer, description: 'The photos of this page.'}
        no_photo: {type: integer, description: 'Its faces that were enrolled as templates, and can''t be checked.'}
        items: {type: array, items: {$ref: '#/components/schemas/FaceFinding'}}
        next: {type: string, description: 'The cursor of the next page; absent on the last.'}
    FaceFinding:
      type: object
      additionalProperties: false
      required: [entry_id, face_id, problem]
      properties:
        entry_id: {$ref: '#/components/schemas/EntryId'}
        face_id: {type: string}
        problem:
          type: string
          description: |
            `upside_down`: the template was made of the photo upside down or on its side, and can be repaired.
            `upside_down_group`: the same, but a person must pick one of several faces and enrol it again.
            `missing`: no node that answers has the photo. `refused`: the stored copy would not be enrolled.
            `other_face`: no face on the photo gives the template.
          enum: [upside_down, upside_down_group, missing, refused, other_face]
    Backups:
      type: object
      additionalProperties: false
      required: [keep_s, recipients, holds_key, sent, pending]
      properties:
        to: {type: string, description: 'The setting `backup.to`; absent without a destination.'}
        keep_s: {type: integer, format: int64, description: 'How long backups stay: `backup.keep`, or `retention.traces` if that is shorter.'}
        recipients: {type: array, description: 'The public keys that the next backup is encrypted for.', items: {type: string}}
        holds_key: {type: boolean, description: 'The private key is still on the nodes: take it with `getBackupKey`.'}
        opened_at: {type: string, format: date-time, description: 'When somebody last opened a backup with a present key.'}
        last: {$ref: '#/components/schemas/BackupFile'}
        sent: {type: boolean, description: 'The destination has taken the last backup.'}
        pending: {type: boolean, description: 'Somebody has asked for a backup, and the attempt has not ended.'}
        failure: {type: string, description: 'Why the last attempt failed, in English; absent after a success.'}
        places: {type: array, items: {$ref: '#/components/schemas/BackupPlace'}}
    BackupPlace:
      type: object
      additionalProperties: false
      required: [files]
      properties:
        node: {type: string, description: 'The name of a node; absent for the destination.'}
        files: {type: array, description: 'The newest first.', items: {$ref: '#/components/schemas/BackupFile'}}
        problem: {type: string, description: 'Why its files are unknown, in English.'}
    BackupFile:
      type: object
      additionalProperties: false
      required: [name, taken_at, bytes, incomplete]
      properties:
        name: {type: string}
        taken_at: {type: string, format: date-time}
        bytes: {type: integer, format: int64}
        incomplete: {type: boolean, description: 'It lacks a photo, a traveller or audit events that its node lacked too.'}
        sha256: {type: string, description: 'Only of `last`.'}
    BackupKey:
      type: object
      additionalProperties: false
      required: [recipient, file]
      properties:
        recipient: {type: string, description: 'The public key.'}
        file: {type: string, description: 'The content of the private key''s file, as `--identity` takes it.'}
    BackupKeyConfirmation:
      type: object
      additionalProperties: false
      required: [recipient, opened]
      properties:
        recipient: {type: string, maxLength: 200, description: 'The public key.'}
        opened: {type: boolean, description: 'A backup was just opened with the private key, which is due every 90 days.'}
    LastBackup:
      description: The last verified backup that this node knows of, the cluster's own or one made of it by hand; absent when there is none.
      type: object
      additionalProperties: false
      required: [taken_at, age_s, index]
      properties:
        taken_at: {type: string, format: date-time}
        age_s: {type: integer, format: int64}
        index: {type: integer, format: int64, description: 'The raft index of its state.'}
    FirstSteps:
      type: object
      additionalProperties: false
      required: [accounts, list, search]
      properties:
        accounts: {type: boolean, description: 'At least two people have an account that is not disabled.'}
        list: {type: boolean, description: 'The list has an active entry, or more than 200 of any status.'}
        search: {type: boolean, description: 'There is a list, and a search has been counted.'}
    TextIndex:
      description: The text index of this node.
      type: object
      additionalProperties: false
      required: [state, entries, applied_index, lag, done, total, failures]
      properties:
        state: {type: string, enum: [building, ready, refreshing], description: '`building`: it still reads entries, after the first
          search or a large import, and a search by text may be refused. `refreshing`: answers, and clears away what is outdated.'}
        deferred: {type: boolean, description: 'Nobody has searched by text since the start, so the first search builds the index.'}
        entries: {type: integer, description: 'Entries that can be found, of any status.'}
        applied_index: {type: integer, format: int64, description: 'The raft index that searches see; 0 while `building`.'}
        lag: {type: integer, format: int64, description: 'How many raft indexes that is behind this node''s list.'}
        done: {type: integer, description: 'Entries read since everything was read last,'}
        total: {type: integer, description: 'of how many.'}
        failures: {type: integer, format: int64, description: 'How often it failed and was built anew since the node started.'}
    Gallery:
      description: The face index of this node.
      type: object
      additionalProperties: false
      required: [kernel, model, templates, rows, skipped, segments, hot_bytes, applied_index, oldest_index]
      properties:
        kernel: {type: string, description: 'The search kernel in use: `avx512vnni`, `avx2`, `neon` or `portable`.'}
        model: {type: string}
        templates: {type: integer, description: 'Templates that can be found.'}
        rows: {type: integer, description: 'Templates in memory: those of the history, which only a replay finds, among them.'}
        skipped: {type: integer, description: 'Templates of active entries that can''t be found, because another model made them.'}
        segments: {type: integer, description: 'Parts that a search reads.'}
        hot_bytes: {type: integer, format: int64, description: 'Memory that a search reads besides the templates.'}
        applied_index: {type: integer, format: int64, description: 'The last index that a replay can ask for.'}
        oldest_index: {type: integer, format: int64, description: 'The first one.'}
        files: {$ref: '#/components/schemas/GalleryFiles'}
    GalleryFiles:
      description: The sealed files that a quick start is made from. Absent when the node keeps none.
      type: object
      additionalProperties: false
      required: [index, saves, failures, written_bytes]
      properties:
        index: {type: integer, format: int64, description: 'The raft index that the files are as of; 0 before the first ones are whole.'}
        saves: {type: integer, format: int64, description: 'How often they were written since the node started.'}
        failures: {type: integer, format: int64, description: 'How often that failed; a start without them is slower, nothing else.'}
        written_bytes: {type: integer, format: int64}
    CalibrationVersion: {type: string, minLength: 1, maxLength: 64, pattern: '^[a-z0-9][a-z0-9-]*$', description: 'The version of a calibration, such as c0123456789ab.'}
    Calibration:
      type: object
      additionalProperties: false
      required: [version, recorded, used, state, shipped, report, nodes, history]
      properties:
        version: {type: string, description: 'What is in force. Without a decision each node takes what its version ships.'}
        recorded: {type: boolean, description: 'Whether a decision says so.'}
        used: {type: string, description: 'What this node compares with now; `report` is its.'}
        state: {type: string, description: 'Of this node: it uses what is in force; it projects its gallery anew; it can''t get the file; it can''t use it; its engine is of another model; it failed for a reason that its log has.', enum: [current, changing, no_file, unusable_file, other_model, failed]}
        projected: {type: integer, format: int64, description: 'While `changing`: templates done,'}
        to_project: {type: integer, format: int64, description: 'of how many.'}
        shipped: {type: string, description: 'What this node''s version ships.'}
        report: {$ref: '#/components/schemas/CalibrationReport'}
        second: {$ref: '#/components/schemas/SecondCalibration'}
        nodes: {type: array, items: {$ref: '#/components/schemas/CalibrationNode'}}
        history: {type: array, description: 'All decisions, the newest first. Those on templates of both encoders take the place of one another, and of none on dlib''s.', items: {$ref: '#/components/schemas/CalibrationDecision'}}
    SecondCalibration:
      description: The calibration of both encoders together, on a node with a second one; absent without.
      type: object
      additionalProperties: false
      required: [version, recorded, used, state, configured, report]
      properties:
        version: {type: string, description: 'What is in force. Without a decision each node takes what its configuration names.'}
        recorded: {type: boolean, description: 'Whether a decision says so.'}
        used: {type: string, description: 'What this node compares with now; `report` is its.'}
        state: {type: string, description: 'As that of `Calibration`.', enum: [current, changing, no_file, unusable_file, other_model, failed]}
        projected: {type: integer, format: int64, description: 'While `changing`: templates done,'}
        to_project: {type: integer, format: int64, description: 'of how many.'}
        configured: {type: string, description: 'What `faces.second.calibration` of this node names.'}
        report: {$ref: '#/components/schemas/CalibrationReport'}
    CalibrationNode:
      type: object
      additionalProperties: false
      required: [id, name, calibration, current]
      properties:
        id: {type: string}
        name: {type: string}
        calibration: {type: string, description: 'What it compared with when it was last heard of; empty when it did not say.'}
        current: {type: boolean}
    CalibrationDecision:
      type: object
      additionalProperties: false
      required: [number, version, model, file, by, at, index, reason, shipped]
      properties:
        number: {type: integer, format: int64}
        version: {type: string}
        model: {type: string, description: 'The templates that it is for.'}
        file: {type: string, description: 'The SHA-256 of the file.'}
        previous: {type: string, description: 'What was in force before; absent for the first one.'}
        by: {type: string, description: 'The account.'}
        at: {type: string, format: date-time}
        index: {type: integer, format: int64}
        reason: {type: string}
        shipped: {type: boolean, description: 'The calibration came with a version of Vigie; nobody chose it.'}
    CalibrationReport:
      description: A calibration at the present size of the list.
      type: object
      additionalProperties: false
      required: [version, model, cohort, operating_point, groups, folds]
      properties:
        version: {type: string}
        model: {type: string}
        cohort: {type: string, description: 'On whom it was measured.'}
        operating_point: {$ref: '#/components/schemas/OperatingPoint'}
        groups: {type: array, items: {$ref: '#/components/schemas/CalibrationGroup'}}
        folds: {type: array, items: {$ref: '#/components/schemas/CalibrationFold'}}
        det: {type: array, description: 'The detection error tradeoff per group, and of all groups together as the last one. Absent for a file of an earlier version.', items: {$ref: '#/components/schemas/DetCurve'}}
    CalibrationGroup:
      description: A group of the cohort.
      type: object
      additionalProperties: false
      required: [name, weight, persons, photos, mated_pairs, impostor_pairs]
      properties:
        name: {type: string}
        weight: {type: number, format: double, description: 'Its share of mean and covariance.'}
        persons: {type: integer}
        photos: {type: integer}
        mated_pairs: {type: integer}
        impostor_pairs: {type: integer}
    CalibrationFold:
      description: A group, tested in a space that was learned from other persons.
      type: object
      additionalProperties: false
      required: [fold, group, persons, mated_pairs, impostor_pairs, fnmr_at_fmr_1e3, fnmr_at_fmr_1e4, shared_fmr, shared_fnmr]
      properties:
        fold: {type: string}
        group: {type: string}
        persons: {type: integer}
        mated_pairs: {type: integer}
        impostor_pairs: {type: integer}
        fnmr_at_fmr_1e3: {type: number, format: double}
        fnmr_at_fmr_1e4: {type: number, format: double}
        shared_fmr: {type: number, format: double, description: 'Its false match rate at the threshold at which the anchor group has 1e-3.'}
        shared_fnmr: {type: number, format: double}
    DetCurve:
      description: |
        How many mates of a group are missed at thresholds that let given shares of its
        strangers through, by photos that are compared in spaces learned from other persons.
      type: object
      additionalProperties: false
      required: [persons, mated_pairs, impostor_pairs, points]
      properties:
        group: {type: string, description: 'Absent: all groups together, each compared within itself.'}
        persons: {type: integer}
        mated_pairs: {type: integer}
        impostor_pairs: {type: integer}
        points: {type: array, description: 'From the most to the least tolerant threshold, as far as the pairs tell.', items: {$ref: '#/components/schemas/DetPoint'}}
    DetPoint:
      type: object
      additionalProperties: false
      required: [fmr, fnmr]
      properties:
        fmr: {type: number, format: double, description: 'The share of strangers that the threshold lets through, 0 to 1.'}
        fnmr: {type: number, format: double, description: 'The share of mates that it misses.'}
    CalibrationAdopt:
      type: object
      additionalProperties: false
      required: [file, previous, reason]
      properties:
        file: {type: string, format: byte, minLength: 4, description: 'The calibration file, base64; at most 4 MiB.'}
        previous: {$ref: '#/components/schemas/CalibrationVersion'}
        reason: {type: string, description: 'Why; kept for good and shown with the decision.', minLength: 10, maxLength: 1000, pattern: '\S'}
        dry_run: {type: boolean, description: 'Only say what would change.'}
    CalibrationChange:
      type: object
      additionalProperties: false
      required: [dry_run, replayed, templates, now, then]
      properties:
        dry_run: {type: boolean}
        replayed: {type: boolean}
        index: {type: integer, format: int64, description: 'The index of the decision; absent when nothing was decided.'}
        templates: {type: integer, description: 'Rows of this node''s gallery to project anew.'}
        now: {$ref: '#/components/schemas/CalibrationReport'}
        then: {$ref: '#/components/schemas/CalibrationReport'}
    Spelling: {type: string, minLength: 1, maxLength: 40}
    NameFamilies:
      type: object
      additionalProperties: false
      required: [version, revision, items]
      properties:
        version: {type: string, description: 'The version of the built-in rules and table, and how many changes were accepted, such as wa-3+1.'}
        revision: {type: integer, format: int64, description: 'The accepted changes.'}
        items: {type: array, items: {$ref: '#/components/schemas/NameFamily'}}
    NameFamily:
      type: object
      additionalProperties: false
      required: [id, part, provenance, frequency, change, spellings]
      properties:
        id: {type: string, description: 'Of a built-in family: part and first spelling, such as surname/Diallo; of a change: change/ and its number.'}
        part: {$ref: '#/components/schemas/FamilyPart'}
        provenance: {type: string, description: 'Who says that the spellings are one name: own, documented or doubtful for built-in families, the source that was given for the others.'}
        frequency: {type: number, format: double, description: 'The estimated share of names that hold one of the spellings; 0: nothing is known, the name counts as rare.'}
        change: {type: integer, format: int64, description: 'The change that added the family, 0 for a built-in family.'}
        spellings: {type: array, items: {$ref: '#/components/schemas/FamilySpelling'}}
    FamilySpelling:
      type: object
      additionalProperties: false
      required: [spelling, change]
      properties:
        spelling: {type: string}
        change: {type: integer, format: int64, description: 'The change that added it, 0 for a built-in spelling.'}
    FamilyPart: {type: string, enum: [surname, given]}
    FamilyChangeKind: {type: string, enum: [add, extend, withdraw]}
    FamilyChangeStatus: {type: string, enum: [proposed, accepted, refused]}
    FamilyChangeInput:
      type: object
      additionalProperties: false
      required: [kind, source, justification]
      properties:
        kind: {$ref: '#/components/schemas/FamilyChangeKind'}
        part: {$ref: '#/components/schemas/FamilyPart'}
        spellings: {type: array, maxItems: 32, description: 'One word each, in Latin, Arabic or N''Ko script.', items: {$ref: '#/components/schemas/Spelling'}}
        family: {type: string, minLength: 1, maxLength: 60, description: 'Of `extend`: the id of the family, or a spelling that belongs to one family alone.'}
        change: {type: integer, format: int64, minimum: 1, maximum: 1000000, description: 'Of `withdraw`: the number of the change.'}
        per_million: {type: integer, minimum: 0, maximum: 100000, description: 'Of `add`: how many of a million names hold one of the spellings, by order of magnitude. A common name is weaker evidence. Without it the name counts as rare.'}
        allow_shared: {type: boolean, description: 'Spellings may belong to another family too.'}
        source: {type: string, description: 'Where the equivalence is attested.', minLength: 10, maxLength: 1000, pattern: '\S'}
        justification: {type: string, description: 'Why it belongs in the table.', minLength: 10, maxLength: 1000, pattern: '\S'}
        dry_run: {type: boolean, description: 'Only say what would change.'}
    FamilyChange:
      type: object
      additionalProperties: false
      required: [number, kind, allow_shared, source, justification, status, in_force, proposed_by, proposed_at, proposed_index]
      properties:
        number: {type: integer, format: int64}
        kind: {$ref: '#/components/schemas/FamilyChangeKind'}
        part: {type: string}
        spellings: {type: array, items: {type: string}}
        per_million: {type: integer}
        family: {type: string, description: 'Of `extend`: the id of the family that the spellings join.'}
        change: {type: integer, format: int64, description: 'Of `withdraw`: the change that it takes back.'}
        allow_shared: {type: boolean}
        source: {type: string}
        justification: {type: string}
        status: {$ref: '#/components/schemas/FamilyChangeStatus'}
        in_force: {type: boolean, description: 'It adds to the table now.'}
        proposed_by: {type: string, description: 'The account.'}
        proposed_at: {type: string, format: date-time}
        proposed_index: {type: integer, format: int64}
        reviewed_by: {type: string}
        reviewed_at: {type: string, format: date-time}
        reviewed_index: {type: integer, format: int64}
        reason: {type: string, description: 'Of the review.'}
        revision: {type: integer, format: int64, description: 'The table''s from the acceptance on.'}
        withdrawn_by: {type: integer, format: int64, description: 'The change that took this one back.'}
    FamilyChangeList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/FamilyChange'}}
        next: {type: string, description: 'Pass as `cursor`; absent on the last page.'}
    FamilyChangeDetail:
      type: object
      additionalProperties: false
      required: [change]
      properties:
        change: {$ref: '#/components/schemas/FamilyChange'}
        preview: {$ref: '#/components/schemas/FamilyPreview'}
    FamilyPreview:
      description: |
        What a change does to the entries that this node finds by name, those that are
        active. An entry may be counted in more than one of `linked`, `nearer` and
        `parted`.
      type: object
      additionalProperties: false
      required: [version, revision, then, entries, bearers, linked, nearer, parted, spellings, shared, notice]
      properties:
        version: {type: string, description: 'The table in force.'}
        revision: {type: integer, format: int64, description: 'Its number of accepted changes: what a review passes on.'}
        then: {type: string, description: 'The table after acceptance.'}
        family: {type: string, description: 'The family that the spellings would join; absent for a new one, and when the table has it no more.'}
        entries: {type: integer, description: 'Entries that can be found by name.'}
        bearers: {type: integer, description: 'Those with one of the spellings in a name.'}
        linked: {type: integer, description: 'Those with a word that a search by one of the spellings will take for the same name, and now takes for another name.'}
        nearer: {type: integer, description: 'Those with a word that is alike already and will score higher.'}
        parted: {type: integer, description: 'Those with a word that will score lower than now, or be taken for another name: the table knows two names then, or links them no more.'}
        spellings: {type: array, description: 'Those of the change, and of the family that it changes.', items: {$ref: '#/components/schemas/SpellingBearers'}}
        shared: {type: array, description: 'New spellings that belong to other families already. The families are not merged: a search by the spelling meets the names of all of them.', items: {$ref: '#/components/schemas/SharedSpelling'}}
        notice: {$ref: '#/components/schemas/Advice'}
    SpellingBearers:
      type: object
      additionalProperties: false
      required: [spelling, entries, new]
      properties:
        spelling: {type: string}
        entries: {type: integer, description: 'Entries with it in a name.'}
        new: {type: boolean, description: 'The change adds it, or takes it away.'}
    SharedSpelling:
      type: object
      additionalProperties: false
      required: [spelling, families]
      properties:
        spelling: {type: string}
        families: {type: array, items: {type: string}}
    FamilyProposal:
      type: object
      additionalProperties: false
      required: [dry_run, replayed, preview]
      properties:
        dry_run: {type: boolean}
        replayed: {type: boolean}
        number: {type: integer, format: int64, description: 'Of the change; absent when nothing was proposed.'}
        index: {type: integer, format: int64, description: 'Pass as `min_index` to read this write.'}
        preview: {$ref: '#/components/schemas/FamilyPreview'}
    FamilyReviewInput:
      type: object
      additionalProperties: false
      required: [accept, reason, revision]
      properties:
        accept: {type: boolean}
        reason: {type: string, description: 'Why; kept for good and shown with the change.', minLength: 10, maxLength: 1000, pattern: '\S'}
        revision: {type: integer, format: int64, minimum: 0, maximum: 1000000, description: '`revision` of the preview.'}
    FamilyReviewed:
      type: object
      additionalProperties: false
      required: [number, status, version, revision, index, replayed]
      properties:
        number: {type: integer, format: int64}
        status: {$ref: '#/components/schemas/FamilyChangeStatus'}
        version: {type: string}
        revision: {type: integer, format: int64}
        index: {type: integer, format: int64, description: 'Pass as `min_index` to read this write.'}
        replayed: {type: boolean}
    TokenCreate:
      type: object
      additionalProperties: false
      required: [role]
      properties:
        role: {$ref: '#/components/schemas/NodeRole'}
        ttl_seconds: {type: integer, minimum: 60, maximum: 86400, description: 'The default is 3600.'}
    JoinCode:
      type: string
      description: |
        Stands for a token or an invitation in `vigie join`: 34 characters, `@` and a voter's address. Absent while a member runs 1.5.0.
    Token:
      type: object
      additionalProperties: false
      required: [token, role, expires_at]
      properties:
        token: {type: string}
        code: {$ref: '#/components/schemas/JoinCode'}
        role: {$ref: '#/components/schemas/NodeRole'}
        expires_at: {type: string, format: date-time}

    AuditEvent:
      type: object
      additionalProperties: false
      required: [seq, prev, time, kind, operation, principal, outcome]
      properties:
        seq: {type: integer, format: int64}
        node: {type: string, description: 'In a search of all logs, the name of the node in whose log `seq` counts.'}
        refreshes: {type: integer, description: 'In a search of all logs, how many later reads repeated this one.'}
        refreshed_at: {type: string, format: date-time, description: 'The time of the last of them.'}
        principal_name: {type: string, description: 'The login, the label of the key or the name of the node, if it is known.'}
        subject_name: {type: string, description: 'The same for `subject`.'}
        entry_name:
          type: string
          description: With `names`, the present name of the first of `entries`, unless several were only read. The log holds no name.
        case_reference: {type: string, description: 'The same for the case.'}
        former_node: {type: string, description: 'For an event from before a restore, the node in whose log `seq` counts.'}
        prev: {type: string, description: 'The hash of the event before, hexadecimal.'}
        time: {type: string, format: date-time}
        kind: {type: string, enum: [search, read, write, login, logout, policy, export, cluster, denied, alert]}
        operation: {type: string}
        principal: {type: string}
        role: {type: string}
        post: {type: string}
        purpose: {type: string}
        reason: {type: string}
        outcome: {type: string, description: '`ok` or the code of the problem.'}
        query: {type: string}
        entries: {type: array, items: {type: string}}
        evidence: {type: array, items: {type: string}}
        index: {type: integer, format: int64, description: 'The index of the list that a search or read saw, or that a write got. A replay takes it as `as_of_index`.'}
        state_hash: {type: string}
        models: {$ref: '#/components/schemas/StringMap'}
        threshold: {type: number, format: double, description: 'The lowest face score that a search admitted. A replay takes it as `min_score`.'}
        second_threshold: {type: number, format: double, description: 'The same for scores of a second encoder; absent without one. A replay takes it as `second_min_score`.'}
        reports: {type: array, description: 'The reported documents that were shown, read or changed.', items: {type: string}}
        suppressed: {type: array, description: 'Entries that were found and left out: the traveller had been ruled out before, and the face is another''s.', items: {type: string}}
        withheld: {type: array, description: 'Candidates that the first line was not shown, since their entries ask for a discreet check. The second line was told.', items: {type: string}}
        kept: {type: boolean, description: 'The verdict was given while the node was cut off, and is sent on from this event.'}
        recipient: {type: string, description: 'Whom the data was disclosed to, outside of this cluster.'}
        address: {type: string, description: 'The client''s IP address. It is recorded for a sign-in, a refusal and the use of an API key.'}
        authority: {type: string, description: 'The service that the principal works for; absent for the one that runs the cluster.'}
        limited: {type: array, description: 'The entries of other services of which the sharing policy showed a part, and which.', items: {$ref: '#/components/schemas/LimitedView'}}
        subject: {type: string, description: 'The account, key, node or import batch that the operation was about; `index:N` for a replay as of index N.'}
        changes: {type: array, description: 'What was changed of it, such as `role=officer`; never a secret or a personal detail.', items: {type: string}}
        lead_outcome: {$ref: '#/components/schemas/LeadOutcome'}
        decision: {$ref: '#/components/schemas/LeadDecision'}
    LimitedView:
      type: object
      additionalProperties: false
      required: [entry_id, groups]
      properties:
        entry_id: {type: string}
        groups: {type: string, description: 'Such as `core+documents`; `none` where the answer was a refusal.'}
    AuditExport:
      type: object
      additionalProperties: false
      required: [since, recipient, reason]
      properties:
        since: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'Not included; absent, up to now. 92 days at most lie between.'}
        entry_id: {$ref: '#/components/schemas/EntryId'}
        account: {type: string, maxLength: 200, description: 'Login or id of whoever acted, or the id of an API key.'}
        post: {type: string, maxLength: 200}
        recipient: {type: string, minLength: 3, maxLength: 200, description: 'Who gets it: the office, not a person.'}
        reason: {type: string, minLength: 10, maxLength: 300}
    AuditVerification:
      type: object
      additionalProperties: false
      required: [intact, events]
      properties:
        intact: {type: boolean}
        events: {type: integer, format: int64, description: 'Events that were found sound, from the first on.'}
        last_at: {type: string, format: date-time, description: 'When the last one happened; absent in an empty or a damaged log.'}
        head: {type: string, description: 'The chain hash of the last event. Written down elsewhere, it vouches for all before it.'}
        remembered: {type: integer, format: int64, description: 'How many of them the other nodes remember as they are here; every six hours, and for a file for a court, they are told how far the log is.'}
        damage: {type: string, description: 'What is wrong after them; absent when nothing is.'}
        earlier_events: {type: integer, format: int64, description: 'Sound events in the logs that this node keeps from before a restore.'}
        missing_logs: {type: integer, description: 'How many logs of former members are missing here, whole or in part. The list of events names them.'}
    MissingLog:
      type: object
      additionalProperties: false
      required: [node, name, until]
      properties:
        node: {type: string}
        name: {type: string}
        since: {type: string, format: date-time, description: 'Where the copy from a backup ends. Absent if this node has no readable copy.'}
        until: {type: string, format: date-time, description: 'When the backup was restored, or the node removed.'}
    AuditSearch:
      type: object
      additionalProperties: false
      required: [since]
      properties:
        since: {type: string, format: date-time}
        until: {type: string, format: date-time, description: 'Not included; absent, up to now. 92 days at most lie between.'}
        entry: {type: string, maxLength: 200, description: 'An id or its last six characters, a ticket, a case reference or words of a name. It is not recorded.'}
        names: {type: boolean, description: 'Add names and case references, if the caller may read entries. Those entries count as seen.'}
        account: {type: string, maxLength: 200, description: 'Login or id of whoever acted, or the id of an API key.'}
        post: {type: string, maxLength: 200}
        reason: {type: string, maxLength: 300}
    AuditTrail:
      type: object
      additionalProperties: false
      required: [items, entries, nodes, gaps]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuditEvent'}}
        entries: {type: array, description: 'The entries that fit a name or a case reference, 50 at most.', items: {$ref: '#/components/schemas/AuditedEntry'}}
        more_entries: {type: boolean, description: 'More entries fit than are listed.'}
        nodes: {type: array, description: 'The names of the nodes whose logs were read.', items: {type: string}}
        gaps: {type: array, items: {$ref: '#/components/schemas/AuditGap'}}
        next_until: {type: string, format: date-time, description: 'There are older events: ask again with this as `until`.'}
        people: {type: array, description: 'Who did what in `items`, the earliest first. It lacks what `gaps` and `next_until` tell of.', items: {$ref: '#/components/schemas/AuditActor'}}
    AuditActor:
      type: object
      additionalProperties: false
      required: [principal, name, first, last, acts]
      properties:
        principal: {type: string}
        name: {type: string, description: 'The present full name and login, a key''s label, a node''s name, or else the id.'}
        first: {type: string, format: date-time}
        last: {type: string, format: date-time, description: 'It may be that of an automatic refresh.'}
        acts: {type: array, items: {$ref: '#/components/schemas/AuditAct'}}
    AuditAct:
      type: object
      additionalProperties: false
      required: [operation, refused, count]
      properties:
        operation: {type: string}
        refused: {type: boolean, description: 'These calls were refused or failed.'}
        count: {type: integer, description: 'Without automatic refreshes.'}
    AuditedEntry:
      type: object
      additionalProperties: false
      required: [id, origin, status, issued]
      properties:
        id: {$ref: '#/components/schemas/EntryId'}
        origin: {$ref: '#/components/schemas/Origin'}
        status: {$ref: '#/components/schemas/EntryStatus'}
        issued: {type: string, format: date-time}
        name: {type: string, description: 'Only with `names`.'}
        case_reference: {type: string, description: 'Only with `names`.'}
        person: {type: integer, description: 'Counts the persons of this answer from 1. The linked warrants of one person share it.'}
    CourtFileUpload:
      type: object
      additionalProperties: false
      required: [file]
      properties:
        file: {type: string, format: byte}
    CourtFileCheck:
      type: object
      additionalProperties: false
      required: [result]
      properties:
        result:
          type: string
          description: '`changed` includes damage. An `encrypted` file is for `vigie audit verify --identity`.'
          enum: [intact, changed, other_kind, encrypted, too_large]
        signed: {$ref: '#/components/schemas/CourtFileSigner'}
        gaps: {type: array, description: 'What an intact file says that it lacks.', items: {$ref: '#/components/schemas/AuditGap'}}
    CourtFileSigner:
      type: object
      description: What an intact file says of itself. Unless `own` is true, only a comparison of `fingerprint` proves any of it.
      additionalProperties: false
      required: [own, fingerprint, extract, country, authority, node, made_by, made_at, recipient]
      properties:
        own:
          type: boolean
          description: This cluster's present certificate authority vouches for it. A former one and that of an edge post are not known.
        fingerprint: {type: string, description: 'The SHA-256 of the key of the certificate authority, hexadecimal.'}
        extract: {type: boolean, description: 'It is an extract of the log, and not the file on a hit.'}
        country: {type: string}
        authority: {type: string}
        node: {type: string}
        made_by: {type: string}
        made_at: {type: string, format: date-time}
        recipient: {type: string}
    AuditGap:
      type: object
      additionalProperties: false
      required: [node, reason]
      properties:
        node: {type: string, description: 'The name of the node or edge post.'}
        reason: {type: string, description: '`unreachable`, `edge_post`, `removed`, `lost`, `restored`, `damaged`, `begun_anew`, `dropped`, `cut` or `behind`.'}
        since: {type: string, format: date-time, description: 'For `restored` and `behind`, from when on events are missing.'}
    AuditPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AuditEvent'}}
        missing: {type: array, description: 'What this node lacks of the logs of lost and removed nodes.', items: {$ref: '#/components/schemas/MissingLog'}}
        next: {type: string}

    Health:
      type: object
      additionalProperties: false
      required: [status]
      properties:
        status: {type: string, enum: [live, ready]}
        connected: {type: boolean}
        calibration: {type: string, description: 'What the node compares faces with.'}
        calibration_current: {type: boolean, description: 'Whether that is the calibration in force; the node answers in either case.'}

// Package account serves sign-in by password, passkey and identity provider, and the administration of accounts and API keys.
// Make its Handler with New. The cryptography is in node/account.
package account

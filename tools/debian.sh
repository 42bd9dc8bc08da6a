# Functions for the scripts that fetch from Debian. They use this machine's release and mirror.

print_suite() { sed -n 's/^VERSION_CODENAME=//p' /etc/os-release; }

print_mirror() { apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p; }

# Sets $apt to an apt-get for the architecture $2 that works in the folder $1, and updates it. It downloads into $1/archives.
# Its list of installed packages is empty, so it also fetches what this machine happens to have.
open_apt() {
  mkdir -p "$1"/{lists,archives}/partial
  : >"$1/status"
  apt=(apt-get -q -o "Dir::State::status=$1/status" -o "Dir::State::lists=$1/lists" -o "Dir::Cache=$1"
    -o "APT::Architecture=$2" -o "APT::Architectures=$2"
    -o "APT::Sandbox::User=$(id -un)" -o Acquire::http::Timeout=20 -o Acquire::Retries=0)
  "${apt[@]}" update --error-on=any
}

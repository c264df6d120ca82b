#!/usr/bin/env bash
# agent.sh NODE AGENT ACTION [VARIABLE=VALUE...]: runs an action of an unmodified ClusterLabs agent as node 1 or 2 of aws-agents.
# Prints its exit code and time. Its output goes to out.log, and its calls of the aws program to aws.log.
set -u
here=$(dirname "$(readlink -f "$0")")
cd "${AGENTS_DIR:?run it through aws-agents}" || exit
: >aws.log
began=$(date +%s%N)
env LANG=C CURL_HOME="$PWD/curl$1" OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE="$2-test" HA_RSCTMP="$PWD" HA_LOGFILE="$PWD/ha.log" HA_LOGFACILITY=none \
  OCF_RESKEY_awscli="$here/logged-aws" OCF_RESKEY_CRM_meta_interval=10000 OCF_RESKEY_CRM_meta_timeout=60000 "${@:4}" \
  "/usr/lib/ocf/resource.d/heartbeat/$2" "$3" >out.log 2>&1
echo "rc=$? wall_ms=$((($(date +%s%N) - began) / 1000000))"

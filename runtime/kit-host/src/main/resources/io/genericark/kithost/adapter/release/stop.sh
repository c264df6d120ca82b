# shellcheck shell=sh disable=SC2154 # OcfRelease sets agent, and the variables of the agent
# Stops the resource, as the kit's remove does. An agent may refuse (2 to 6) to stop what never ran here or can no longer run.
# Many fail to stop a daemon that has crashed, or that the guard has just killed. Then a probe decides; if the program is not installed (5),
# the stop fails only if the probe sees it running.
"$agent" stop
code=$?
# A promoted instance is demoted only if its stop insists on it (8): redis's demote pauses for seconds, and galera's writes to the data.
if [ $code = 8 ] && [ "$OCF_RESKEY_CRM_meta_promotable" = true ]; then
  OCF_RESKEY_CRM_meta_name=demote "$agent" demote
  "$agent" stop
  code=$?
fi
case $code in 0 | 7) exit 0 ;; esac
[ $code -lt 126 ] || exit $code # it did not run to its end
OCF_RESKEY_CRM_meta_name=monitor "$agent" monitor
case $code:$? in
  *:7 | [2-6]:2 | [2-6]:5) exit 0 ;;
  5:0 | 5:8 | 5:9 | 5:190 | 5:191) exit $code ;;
  5:*) exit 0 ;;
esac
exit $code

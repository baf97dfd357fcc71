seq 10 > f; sed -n '2~3p' f; sed -n '4,+2p' f; sed -n '5,~4p' f; sed -n '0,/1/p' f; sed -n '/3/,/5/{//!p}' f; sed -n '$p' f; sed '2,9d' f

alias ll='echo listed'
ll a
alias say='echo say '
say b
unalias ll
alias say
